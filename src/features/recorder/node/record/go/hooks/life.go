// Follows the fields of one server from its start to its crash.

package labrpc

import (
	"reflect"
	"sync"
	"unsafe"
)

type serverLife struct {
	id string
	// Makes a save or a copy of the persister atomic with its line.
	diskMu   sync.Mutex
	sections sectionTable

	// Guards the rest. A goroutine that takes the server's lock waits here before it changes anything, so whoever
	// holds mu may read the server while holder is empty.
	mu      sync.Mutex
	encoder valueEncoder
	server  unsafe.Pointer
	fields  *watchedField
	holder  string // the goroutine that has the server's lock
	begun   bool   // the first state has been written
	saved   bool   // a save has reported changes of the current critical section
	scratch []byte
}

// A struct has children. Any other field has the value that was last written.
type watchedField struct {
	shapeMember
	children []*watchedField
	written  bool
	text     string
	entries  []numberedEntry
}

func newServerLife() *serverLife {
	id := newRawID()
	return &serverLife{id: id, sections: sectionTable{calls: map[string]*watchedSection{}}, encoder: valueEncoder{
		life:    id,
		shapes:  map[reflect.Type]*shape{},
		entries: map[reflect.Type]map[string]numberedEntry{},
	}}
}

func watchField(member shapeMember) *watchedField {
	field := &watchedField{shapeMember: member}
	for _, child := range member.pointee().members {
		if member.name != "" {
			child.name = member.name + "." + child.name
		}
		field.children = append(field.children, watchField(child))
	}
	return field
}

// parent is nil below a nil pointer.
func (l *serverLife) appendChanges(out []byte, f *watchedField, parent unsafe.Pointer) []byte {
	p, s := parent, f.pointee()
	if p != nil {
		if p = addOffset(p, f.offset); f.kind == reflect.Ptr {
			p = peekPointer(p)
		}
	}
	switch {
	case f.children != nil:
		for _, child := range f.children {
			out = l.appendChanges(out, child, p)
		}
	case s.isLog:
		var log memorySpan
		if p != nil {
			log = peekSpan(p)
		}
		if keep := countUnchanged(s.element, log, f.entries); !f.written || keep < log.length || keep < len(f.entries) {
			added := l.encoder.numberEntries(s.element, log, keep)
			f.entries, f.written = append(f.entries[:keep], added...), true
			out = appendEntryRanges(appendKey(out, f.name), keep, added)
		}
	default:
		if l.scratch = l.encoder.appendValue(l.scratch[:0], s, p); string(l.scratch) != f.text {
			f.text = string(l.scratch)
			out = append(appendKey(out, f.name), f.text...)
		}
	}
	return out
}

func (l *serverLife) changes() (set []byte, changed bool) {
	set = append(l.appendChanges([]byte{'{'}, l.fields, l.server), '}')
	return set, len(set) > len("{}")
}

// Called when Make returns, so that no state is half initialized.
func (l *serverLife) watch(server reflect.Value) {
	lock, s := findServerLock(server.Elem()), shapeOf(server.Type().Elem(), nil)
	if lock == nil || s == nil {
		emitRaw("no-lock", "")
		return
	}
	l.mu.Lock()
	l.server, l.fields = server.UnsafePointer(), watchField(shapeMember{shape: s})
	l.mu.Unlock()
	l.watchLocks(server.Elem(), lock)
	// The holder may be waiting for a reader of the apply channel, which starts after Make. It reports when it unlocks.
	if lock.TryLock() {
		lock.Unlock()
	}
}

func (l *serverLife) begin() {
	if !l.begun {
		l.begun = true
		set, _ := l.changes()
		emitRaw("state", `"life":"%s","set":%s`, l.id, set)
	}
}

func (l *serverLife) noticeUnlockedChanges() {
	if l.begun && l.holder == "" {
		if set, changed := l.changes(); changed {
			emitRaw("state", `"life":"%s","unlocked":true,"set":%s`, l.id, set)
		}
	}
}

func (l *serverLife) enterSection(goroutine string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.noticeUnlockedChanges()
	l.begin()
	l.holder = goroutine
}

func (l *serverLife) leaveSection() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.begin()
	set, changed := l.changes()
	if handler := l.callOf(l.holder); changed || l.saved || handler != nil {
		stack := new(callStack).capture()
		source := stack.source(isLockWrapper)
		if handler != nil {
			l.sections.mu.Lock()
			handler.source = source
			l.sections.mu.Unlock()
		}
		// A deferred unlock also runs during a panic, when the change is only half done.
		if stack.isPanicking() {
			l.panicked()
		} else if changed || l.saved {
			emitRaw("state", `"life":"%s","goroutine":"%s","source":%s,"set":%s`, l.id, l.holder, jsonText(source), set)
		}
	}
	l.holder, l.saved = "", false
}

func (l *serverLife) panicked() { emitRaw("panic", `"life":"%s"`, l.id) }

func (l *serverLife) save() {
	goroutine := goroutineID()
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.holder == goroutine {
		set, changed := l.changes()
		l.saved = l.saved || changed
		emitRaw("save", `"life":"%s","set":%s`, l.id, set)
	} else if l.begun {
		// Without the lock, the fields may have changed since they were encoded.
		l.noticeUnlockedChanges()
		emitRaw("save", `"life":"%s"`, l.id)
	}
}

// Encodes what the server sends or applies. If that follows from a change outside the lock, the change comes first.
func (l *serverLife) output(value interface{}) []byte {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.noticeUnlockedChanges()
	return l.encoder.encode(value)
}
