// Usage: instrument HOOKS_FOLDER RAFT_FOLDER RPC_FOLDER [TESTER_FOLDER]
//
// Prints a report as JSON, with the text of each file that needs a hook. It writes no file.
package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"log"
	"os"
	"path/filepath"
	"sort"
	"strings"
)

type report struct {
	Files        map[string]string `json:"files"`
	Placed       map[string]bool   `json:"placed"`
	SyntaxErrors []string          `json:"syntaxErrors"`
}

// A package's part in the lab, in the order of the arguments.
type part int

const (
	raftPackage part = iota
	rpcPackage
	testerPackage
)

type edit struct {
	from, to token.Pos
	text     string
}

type sourceFile struct {
	path, text string
	part       part
	tree       *ast.File
	edits      []edit
	appendix   string
	placed     map[string]bool
}

// Each file has its own FileSet, so a position is its offset plus one.
func (f *sourceFile) textOf(node ast.Node) string { return f.text[node.Pos()-1 : node.End()-1] }

func (f *sourceFile) replace(from, to token.Pos, text string) {
	f.edits = append(f.edits, edit{from, to, text})
}

func (f *sourceFile) insert(at token.Pos, text string) { f.replace(at, at, text) }

// No edit adds a line, so errors and stack traces keep the author's line numbers.
func (f *sourceFile) edited(rpcImport string) string {
	if f.part != rpcPackage {
		f.insert(f.tree.Name.End(), "; import parley "+rpcImport)
	}
	sort.Slice(f.edits, func(i, j int) bool { return f.edits[i].from > f.edits[j].from })
	text := f.text
	for _, e := range f.edits {
		text = text[:e.from-1] + e.text + text[e.to-1:]
	}
	return "//line " + f.path + ":1\n" + text + f.appendix
}

// The hooks join an existing file, because the vet of Go 1.19 fails on a file that is only in the overlay.
func (f *sourceFile) include(others []*sourceFile) {
	imported := map[string]bool{}
	for _, spec := range f.tree.Imports {
		imported[f.textOf(spec)] = true
	}
	for _, other := range others {
		for _, spec := range other.tree.Imports {
			if name := other.textOf(spec); !imported[name] {
				imported[name] = true
				f.insert(f.tree.Name.End(), "; import "+name)
			}
		}
		afterImports := other.tree.Decls[0].End()
		line := strings.Count(other.text[:afterImports], "\n") + 1
		f.appendix += fmt.Sprintf("\n//line %s:%d\n%s", other.path, line, other.text[afterImports:])
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func (r *report) parse(folder string, p part) (files []*sourceFile) {
	entries, err := os.ReadDir(folder)
	check(err)
	for _, entry := range entries {
		name := entry.Name()
		if entry.IsDir() || filepath.Ext(name) != ".go" || name[0] == '.' || name[0] == '_' {
			continue
		}
		path := filepath.Join(folder, name)
		bytes, err := os.ReadFile(path)
		check(err)
		text := strings.TrimPrefix(string(bytes), "\ufeff")
		if tree, err := parser.ParseFile(token.NewFileSet(), path, text, 0); err != nil {
			r.SyntaxErrors = append(r.SyntaxErrors, err.Error())
		} else {
			files = append(files, &sourceFile{path: path, text: text, part: p, tree: tree, placed: r.Placed})
		}
	}
	return files
}

func findRPCImport(files []*sourceFile) string {
	for _, f := range files {
		for _, spec := range f.tree.Imports {
			if strings.HasSuffix(spec.Path.Value, `labrpc"`) {
				return spec.Path.Value
			}
		}
	}
	return ""
}

func main() {
	r := report{map[string]string{}, map[string]bool{}, []string{}}
	var files []*sourceFile
	for i, folder := range os.Args[2:] {
		files = append(files, r.parse(folder, part(i))...)
	}
	rpcImport := findRPCImport(files)
	r.Placed["import"] = rpcImport != ""
	hooks := r.parse(os.Args[1], rpcPackage)
	for _, f := range files {
		if f.placeHooks(); len(f.edits) > 0 {
			if f.part == rpcPackage {
				f.include(hooks)
				hooks = nil
			}
			r.Files[f.path] = f.edited(rpcImport)
		}
	}
	check(json.NewEncoder(os.Stdout).Encode(r))
}
