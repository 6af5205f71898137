// What the hooks learn from the call stack.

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

func findCaller(matches func(runtime.Frame) bool) (runtime.Frame, bool) {
	var counters [16]uintptr
	frames := runtime.CallersFrames(counters[:runtime.Callers(3, counters[:])])
	for {
		frame, more := frames.Next()
		if found := matches(frame); found || !more {
			return frame, found
		}
	}
}

func isPanicking() bool {
	_, found := findCaller(func(frame runtime.Frame) bool { return frame.Function == "runtime.gopanic" })
	return found
}

// Helpers such as unlock and withLock end every critical section, so their own lines say nothing.
func isLockWrapper(function string) bool {
	name := strings.ToLower(function[strings.LastIndexByte(function, '/')+1:])
	return strings.Contains(name, "unlock") || strings.Contains(name, ".release") ||
		strings.Contains(name, ".lock") || strings.Contains(name, ".with") && strings.Contains(name, "lock")
}

// The author's line at which the current critical section ends, or "".
func unlockSource() string {
	frame, found := findCaller(func(frame runtime.Frame) bool {
		for _, library := range []string{"runtime.", "sync.", "reflect."} {
			if strings.HasPrefix(frame.Function, library) {
				return false
			}
		}
		return !strings.Contains(frame.Function, "labrpc.") && !isLockWrapper(frame.Function)
	})
	if !found {
		return ""
	}
	return path.Base(frame.File) + ":" + strconv.Itoa(frame.Line)
}
