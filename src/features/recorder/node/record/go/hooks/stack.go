// What the hooks learn from call stacks.

package labrpc

import (
	"bytes"
	"path"
	"runtime"
	"strconv"
	"strings"
)

// A stack trace begins with "goroutine 17 [running]".
func goroutineID() string {
	var trace [32]byte
	runtime.Stack(trace[:], false)
	rest := trace[len("goroutine "):]
	return string(rest[:bytes.IndexByte(rest, ' ')])
}

// Capturing is cheap, and looking up the frames is not.
type callStack struct {
	counters [16]uintptr
	length   int
}

func (s *callStack) capture() *callStack {
	s.length = runtime.Callers(3, s.counters[:])
	return s
}

func (s *callStack) find(matches func(runtime.Frame) bool) (runtime.Frame, bool) {
	frames := runtime.CallersFrames(s.counters[:s.length])
	for {
		frame, more := frames.Next()
		if found := frame.Function != "" && matches(frame); found || !more {
			return frame, found
		}
	}
}

func (s *callStack) isPanicking() bool {
	_, found := s.find(func(frame runtime.Frame) bool { return frame.Function == "runtime.gopanic" })
	return found
}

func isAuthors(function string) bool {
	for _, library := range []string{"runtime.", "sync.", "reflect.", "time.", "internal/"} {
		if strings.HasPrefix(function, library) {
			return false
		}
	}
	return !strings.Contains(function, "labrpc.")
}

func lastPart(function string) string {
	return strings.ToLower(function[strings.LastIndexByte(function, '/')+1:])
}

// Helpers such as unlock and withLock end every critical section, so their own lines say nothing.
func isLockWrapper(function string) bool {
	name := lastPart(function)
	return strings.Contains(name, "unlock") || strings.Contains(name, ".release") ||
		strings.Contains(name, ".lock") || strings.Contains(name, ".with") && strings.Contains(name, "lock")
}

// The lab's skeleton has a one-line function such as sendRequestVote for each RPC.
func isSendWrapper(function string) bool {
	name := lastPart(function)
	for _, rpc := range []string{".sendrequestvote", ".sendappendentries", ".sendinstallsnapshot"} {
		if strings.HasSuffix(name, rpc) {
			return true
		}
	}
	return strings.Contains(name, ".gowrap")
}

// The author's innermost line that is outside a wrapper, or else the innermost, or "".
func (s *callStack) source(isWrapper func(function string) bool) string {
	frame, found := s.find(func(frame runtime.Frame) bool { return isAuthors(frame.Function) && !isWrapper(frame.Function) })
	if !found {
		frame, found = s.find(func(frame runtime.Frame) bool { return isAuthors(frame.Function) })
	}
	if !found {
		return ""
	}
	return path.Base(frame.File) + ":" + strconv.Itoa(frame.Line)
}

// Reads the text of runtime.Stack, in which each frame has a line for its function and a line for its file.
// The status is Go's, such as "chan send", or "rpc" inside a call, or "gone".
func whereGoroutineIs(stacks, goroutine string) (status, place string) {
	_, trace, found := strings.Cut("\n"+stacks, "\ngoroutine "+goroutine+" [")
	if !found {
		return "gone", ""
	}
	trace, _, _ = strings.Cut(trace, "\n\n")
	lines := strings.Split(trace, "\n")
	status = lines[0][:strings.IndexAny(lines[0], ",]")]
	for i := 1; i+1 < len(lines); i += 2 {
		function, file := lines[i], lines[i+1]
		if strings.Contains(function, "labrpc.(*ClientEnd).Call") {
			status = "rpc"
		}
		if end := strings.LastIndexByte(function, '('); end > 0 {
			function = function[:end]
		}
		if isAuthors(function) && !isLockWrapper(function) && !isSendWrapper(function) {
			place, _, _ = strings.Cut(path.Base(file), " +0x")
			break
		}
	}
	return status, place
}
