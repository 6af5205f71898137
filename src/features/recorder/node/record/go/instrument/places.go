// Where each hook goes. This file and ../../layout.ts are what a new layout of the lab has to change.

package main

import (
	"fmt"
	"go/ast"
	"strings"
)

func (f *sourceFile) placeHooks() {
	ast.Inspect(f.tree, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncDecl:
			if node.Body != nil && f.part == rpcPackage {
				f.hookNetwork(f.describe(node))
			} else if node.Body != nil {
				f.hookLab(f.describe(node))
			}
		case *ast.SelectorExpr:
			// All of the package's mutexes change type, so that they can still be assigned to each other.
			if name := f.textOf(node); f.part == raftPackage && (name == "sync.Mutex" || name == "sync.RWMutex") {
				f.replace(node.X.Pos(), node.X.End(), "parley")
				f.appendix = "\nvar _ sync.Locker\n" // The import must stay in use.
			}
		case *ast.RangeStmt:
			// The hook is at the reader, because a proxy channel would add a buffer and hide deadlocks.
			if f.part == raftPackage && f.textOf(node.X) == "applyCh" && node.Key != nil && f.textOf(node.Key) != "_" {
				f.prepend("apply", node.Body, "parley.RecordApply(applyCh, %s)", f.textOf(node.Key))
			}
		case *ast.CallExpr:
			if f.part == testerPackage && f.textOf(node.Fun) == "exec.Command" && len(node.Args) > 0 {
				f.insert(node.Args[0].Pos(), "parley.RecordedProgram(")
				f.insert(node.Args[0].End(), ")")
				f.placed["program"] = true
			}
		}
		return true
	})
}

func (f *sourceFile) hookNetwork(fn function) {
	switch p := fn.parameters; {
	case fn.name == "ClientEnd.Call" && len(p) >= 3 && fn.resultType == "bool":
		f.prepend("call", fn.Body, "defer recordCall(%s, &%s, %s)(&%s)", fn.receiver, p[0], p[1], f.nameResult(fn))
	case fn.name == "Network.Enable" && len(p) == 2:
		f.prepend("link", fn.Body, "recordLink(%s, %s)", p[0], p[1])
	case fn.name == "Network.DeleteServer" && len(p) == 1:
		f.prepend("remove", fn.Body, "recordRemove(%s)", p[0])
	case fn.name == "Service.dispatch" && len(p) > 0:
		f.prepend("dispatch", fn.Body, "parleyCall := takeCall(&%s)", p[0])
		ast.Inspect(fn.Body, func(node ast.Node) bool {
			if call, ok := node.(*ast.CallExpr); ok && len(call.Args) == 1 {
				if method, ok := call.Fun.(*ast.SelectorExpr); ok && method.Sel.Name == "Call" {
					f.replace(call.Pos(), call.Lparen+1, "recordHandler(parleyCall, "+f.textOf(method.X)+", ")
					f.placed["handler"] = true
				}
			}
			return true
		})
	}
}

func (f *sourceFile) hookLab(fn function) {
	switch p := fn.parameters; {
	case strings.HasPrefix(fn.name, "Persister.Save"):
		f.prepend("save", fn.Body, "defer parley.RecordSave(%s)()", fn.receiver)
	case strings.HasPrefix(fn.name, "Persister.") && fn.resultType == "*Persister":
		f.prepend("copy", fn.Body, "defer parley.RecordCopy(%s)()", fn.receiver)
	case strings.EqualFold(fn.name, "config.cleanup"):
		f.prepend("cleanup", fn.Body, "parley.RecordCleanup()")
	case f.part != raftPackage:
	case fn.name == "Make" && len(p) >= 4 && fn.resultType != "":
		f.prepend("start", fn.Body, "defer parley.RecordStart(%s)(&%s)", strings.Join(p[:4], ", "), f.nameResult(fn))
	case fn.name == "Raft.Kill":
		f.prepend("kill", fn.Body, "parley.RecordKill(%s)", fn.receiver)
	case fn.Recv == nil && strings.HasPrefix(fn.name, "Test") && len(p) == 1 && f.textOf(fn.Type.Params.List[0].Type) == "*testing.T":
		f.prepend("test", fn.Body, "defer parley.RecordTest(%s)()", p[0])
	}
}

type function struct {
	*ast.FuncDecl
	name       string // "Type.Method" for a method
	receiver   string
	parameters []string
	resultType string // empty unless there is exactly one result
}

func namesIn(fields *ast.FieldList) (names []string) {
	for _, field := range fields.List {
		for _, name := range field.Names {
			if name.Name != "_" {
				names = append(names, name.Name)
			}
		}
	}
	return names
}

func (f *sourceFile) describe(decl *ast.FuncDecl) function {
	fn := function{FuncDecl: decl, name: decl.Name.Name, receiver: "nil", parameters: namesIn(decl.Type.Params)}
	if decl.Recv.NumFields() == 1 {
		fn.name = strings.TrimPrefix(f.textOf(decl.Recv.List[0].Type), "*") + "." + fn.name
		if names := namesIn(decl.Recv); len(names) == 1 {
			fn.receiver = names[0]
		}
	}
	if decl.Type.Results.NumFields() == 1 {
		fn.resultType = f.textOf(decl.Type.Results.List[0].Type)
	}
	return fn
}

// A deferred hook can read only a result that has a name.
func (f *sourceFile) nameResult(fn function) string {
	results := fn.Type.Results
	if names := namesIn(results); len(names) == 1 {
		return names[0]
	}
	f.replace(results.Pos(), results.End(), "(parleyResult "+fn.resultType+")")
	return "parleyResult"
}

func (f *sourceFile) prepend(hook string, block *ast.BlockStmt, format string, values ...interface{}) {
	f.insert(block.Lbrace+1, fmt.Sprintf(format, values...)+";")
	f.placed[hook] = true
}
