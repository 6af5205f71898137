// Reads the author's memory unseen by the race detector. Correct code may change a field atomically, or from one
// goroutine only, and reading that by reflection would fail its tests with a race that it does not have.

package labrpc

import (
	"reflect"
	"unsafe"
)

// How a string is laid out, and the beginning of a slice.
type memorySpan struct {
	data   unsafe.Pointer
	length int
}

//go:nocheckptr
func addOffset(p unsafe.Pointer, offset uintptr) unsafe.Pointer {
	return unsafe.Pointer(uintptr(p) + offset)
}

//go:norace
func peekPointer(p unsafe.Pointer) unsafe.Pointer { return *(*unsafe.Pointer)(p) }

//go:norace
func peekSpan(p unsafe.Pointer) memorySpan {
	if span := *(*memorySpan)(p); span.data != nil {
		return span
	}
	return memorySpan{}
}

//go:norace
func peekInterface(p unsafe.Pointer) interface{} { return *(*interface{})(p) }

//go:norace
func peekInteger(s *shape, p unsafe.Pointer) int64 {
	var value int64
	switch s.size {
	case 1:
		value = int64(*(*int8)(p))
	case 2:
		value = int64(*(*int16)(p))
	case 4:
		value = int64(*(*int32)(p))
	default:
		return *(*int64)(p)
	}
	if s.kind >= reflect.Uint {
		value &= 1<<(8*s.size) - 1
	}
	return value
}

// The result shares the memory, so it may be compared but not kept.
//
//go:norace
//go:nocheckptr
func (span memorySpan) view() string { return *(*string)(unsafe.Pointer(&span)) }

//go:norace
func (span memorySpan) clone() string {
	view, bytes := span.view(), make([]byte, span.length)
	for i := range bytes { // The built-in copy reports to the race detector.
		bytes[i] = view[i]
	}
	return string(bytes)
}

// The memory of a log's entry, which is empty for a nil pointer.
//
//go:norace
//go:nocheckptr
func peekEntry(element *shape, log memorySpan, index int) memorySpan {
	p := unsafe.Pointer(uintptr(log.data) + uintptr(index)*element.size)
	if element.kind == reflect.Ptr {
		element, p = element.element, *(*unsafe.Pointer)(p)
	}
	if p == nil {
		return memorySpan{}
	}
	return memorySpan{p, int(element.size)}
}

//go:norace
func countUnchanged(element *shape, log memorySpan, before []numberedEntry) int {
	count := 0
	for count < log.length && count < len(before) && peekEntry(element, log, count).view() == before[count].memory {
		count++
	}
	return count
}
