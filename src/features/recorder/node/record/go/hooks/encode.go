// Writes values as JSON. Each log entry is written once, and logs and messages refer to it by number.

package labrpc

import (
	"fmt"
	"hash/crc32"
	"reflect"
	"strconv"
	"unsafe"
)

const (
	longestRecordedText = 40
	// Other than logs, the lists that matter have one element per server.
	longestRecordedList = 16
	deepestRecordedBox  = 4
)

type numberedEntry struct {
	number int
	memory string
}

type valueEncoder struct {
	life    string
	shapes  map[reflect.Type]*shape
	entries map[reflect.Type]map[string]numberedEntry
	count   int
	depth   int
	// An entry is recognized by its bytes, so no address in them may be freed and used again.
	retained []interface{}
}

func shortenText(text string) string {
	if len(text) <= longestRecordedText {
		return text
	}
	return fmt.Sprintf("%.12s…%08x", text, crc32.ChecksumIEEE([]byte(text)))
}

func (e *valueEncoder) encode(value interface{}) []byte {
	// An interface may hold a pointer to the struct that it is in.
	if value == nil || e.depth > deepestRecordedBox {
		return []byte("null")
	}
	e.depth++
	defer func() { e.depth-- }()
	t := reflect.TypeOf(value)
	if _, known := e.shapes[t]; !known {
		e.shapes[t] = shapeOf(t, nil)
	}
	box := reflect.New(t)
	box.Elem().Set(reflect.ValueOf(value))
	return e.appendValue(nil, e.shapes[t], box.UnsafePointer())
}

func (e *valueEncoder) appendValue(out []byte, s *shape, p unsafe.Pointer) []byte {
	if s == nil || p == nil {
		return append(out, "null"...)
	}
	switch s.kind {
	case reflect.Bool:
		return strconv.AppendBool(out, peekInteger(s, p) != 0)
	case reflect.String:
		return append(out, jsonText(shortenText(peekSpan(p).clone()))...)
	case reflect.Interface:
		return append(out, e.command(p)...)
	case reflect.Ptr:
		return e.appendValue(out, s.element, peekPointer(p))
	case reflect.Array:
		return e.appendList(out, s, memorySpan{p, s.typ.Len()})
	case reflect.Slice:
		return e.appendList(out, s, peekSpan(p))
	case reflect.Map:
		table := peekPointer(p)
		return appendIntegerMap(out, reflect.NewAt(s.typ, unsafe.Pointer(&table)).Elem())
	case reflect.Struct:
		out = append(out, '{')
		for _, member := range s.members {
			out = e.appendValue(appendKey(out, member.name), member.shape, addOffset(p, member.offset))
		}
		return append(out, '}')
	}
	return strconv.AppendInt(out, peekInteger(s, p), 10)
}

// A command is written as text, because the tests use integers that JSON's readers would round.
//
//go:norace
func (e *valueEncoder) command(p unsafe.Pointer) string {
	switch value := peekInterface(p).(type) {
	case nil:
		return "null"
	case int:
		return `"` + strconv.Itoa(value) + `"`
	case string:
		return jsonText(shortenText(peekSpan(unsafe.Pointer(&value)).clone()))
	default:
		return jsonText(shortenText(string(e.encode(value))))
	}
}

func appendSeparator(out []byte) []byte {
	if last := out[len(out)-1]; last == '[' || last == '{' {
		return out
	}
	return append(out, ',')
}

func appendKey(out []byte, name string) []byte {
	return append(appendSeparator(out), `"`+name+`":`...)
}

func (e *valueEncoder) appendList(out []byte, s *shape, list memorySpan) []byte {
	switch {
	case s.isLog:
		return appendEntryRanges(out, 0, e.numberEntries(s.element, list, 0))
	case s.element.kind == reflect.Uint8:
		return append(out, `"`+strconv.Itoa(list.length)+` bytes"`...)
	case list.length > longestRecordedList:
		return append(out, "null"...)
	}
	out = append(out, '[')
	for i := 0; i < list.length; i++ {
		out = e.appendValue(appendSeparator(out), s.element, addOffset(list.data, uintptr(i)*s.element.size))
	}
	return append(out, ']')
}

func integerIn(value reflect.Value) int64 {
	if value.CanInt() {
		return value.Int()
	}
	return int64(value.Uint())
}

// A map by server becomes a list. A missing key reads as 0, as it does in Go.
func appendIntegerMap(out []byte, table reflect.Value) []byte {
	var values []int64
	for pair := table.MapRange(); pair.Next(); {
		key := integerIn(pair.Key())
		if key < 0 || key >= longestRecordedList {
			return append(out, "null"...)
		}
		for len(values) <= int(key) {
			values = append(values, 0)
		}
		values[key] = integerIn(pair.Value())
	}
	out = append(out, '[')
	for _, value := range values {
		out = strconv.AppendInt(appendSeparator(out), value, 10)
	}
	return append(out, ']')
}

func (e *valueEncoder) numberEntries(element *shape, log memorySpan, from int) []numberedEntry {
	s := element.pointee()
	if e.entries[s.typ] == nil {
		e.entries[s.typ] = map[string]numberedEntry{}
	}
	known, entries := e.entries[s.typ], make([]numberedEntry, 0, log.length-from)
	for i := from; i < log.length; i++ {
		memory := peekEntry(element, log, i)
		entry, ok := known[memory.view()]
		if !ok {
			e.count++
			entry = numberedEntry{e.count, memory.clone()}
			known[entry.memory] = entry
			if memory.data == nil { // A nil placeholder is written as an entry of zeros.
				memory.data = reflect.New(s.typ).UnsafePointer()
			}
			e.retain(s, memory.data)
			emitRaw("entry", `"life":"%s","id":%d,"value":%s`, e.life, entry.number, e.appendValue(nil, s, memory.data))
		}
		entries = append(entries, entry)
	}
	return entries
}

func (e *valueEncoder) retain(s *shape, p unsafe.Pointer) {
	switch s.kind {
	case reflect.Interface:
		e.retained = append(e.retained, peekInterface(p))
	case reflect.Ptr, reflect.String, reflect.Slice, reflect.Map:
		e.retained = append(e.retained, peekPointer(p))
	}
	for _, member := range s.members {
		e.retain(member.shape, addOffset(p, member.offset))
	}
}

// No Go field can be called "#ranges".
func appendEntryRanges(out []byte, keep int, entries []numberedEntry) []byte {
	out = append(out, `{"keep":`+strconv.Itoa(keep)+`,"#ranges":[`...)
	for len(entries) > 0 {
		first, count := entries[0].number, 1
		for count < len(entries) && entries[count].number == first+count {
			count++
		}
		out = append(appendSeparator(out), "["+strconv.Itoa(first)+","+strconv.Itoa(count)+"]"...)
		entries = entries[count:]
	}
	return append(out, "]}"...)
}
