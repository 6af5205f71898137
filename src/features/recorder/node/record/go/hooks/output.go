// The overlay adds the files of this folder to the lab's RPC package. They are compiled under the `go` line of the
// user's go.mod, so they use no recent syntax. This file writes the lines that ../../raw-line.ts describes.

package labrpc

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"time"
)

var (
	rawFile     atomic.Value
	rawFileOnce sync.Once
	rawIDPrefix = strconv.Itoa(os.Getpid()) + "-"
	rawIDCount  uint32
)

// A server's process appends to the file of the test that started it.
func init() {
	if path := os.Getenv("PARLEY_RAW_FILE"); path != "" {
		openRawFile(path)
	}
}

// Each test process has its own file, so a script may run several at once.
func createRawFile() {
	if folder := os.Getenv("PARLEY_RAW_FOLDER"); folder != "" {
		path := filepath.Join(folder, fmt.Sprintf("%d-%d", time.Now().UnixNano(), os.Getpid()))
		os.Setenv("PARLEY_RAW_FILE", path)
		openRawFile(path)
	}
}

func openRawFile(path string) {
	file, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0600)
	stopUnlessWritten(err)
	rawFile.Store(file)
	startWatchdog()
}

// A recording with a gap could accuse correct code.
func stopUnlessWritten(err error) {
	if err != nil {
		log.Fatalf("parley record: %v; make room in the temporary folder, or set TMPDIR (TEMP on Windows)", err)
	}
}

// One unbuffered append per event keeps the events of all processes in order, and a fatal exit loses nothing.
func emitRaw(kind, format string, values ...interface{}) {
	if file, ok := rawFile.Load().(*os.File); ok {
		micros := strconv.FormatInt(time.Now().UnixNano()/1000, 10)
		fields := fmt.Sprintf(format, values...)
		if fields != "" {
			fields = "," + fields
		}
		_, err := file.WriteString(`{"kind":"` + kind + `","micros":` + micros + fields + "}\n")
		stopUnlessWritten(err)
	}
}

func newRawID() string { return rawIDPrefix + strconv.Itoa(int(atomic.AddUint32(&rawIDCount, 1))) }

func jsonText(value interface{}) string {
	text, _ := json.Marshal(fmt.Sprint(value))
	return string(text)
}
