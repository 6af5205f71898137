// These types replace the mutexes of the Raft package. Only the server's own lock reports its critical sections.

package labrpc

import (
	"reflect"
	"sync"
	"sync/atomic"
	"unsafe"
)

type lockReporter struct{ parleyLife atomic.Value }

func (r *lockReporter) reportTo(life *serverLife) { r.parleyLife.Store(life) }

func (r *lockReporter) acquired() bool {
	if life, ok := r.parleyLife.Load().(*serverLife); ok {
		life.enterSection(goroutineID())
	}
	return true
}

func (r *lockReporter) releasing() {
	if life, ok := r.parleyLife.Load().(*serverLife); ok {
		life.leaveSection()
	}
}

type Mutex struct {
	sync.Mutex
	lockReporter
}

func (m *Mutex) Lock()         { m.Mutex.Lock(); m.acquired() }
func (m *Mutex) TryLock() bool { return m.Mutex.TryLock() && m.acquired() }
func (m *Mutex) Unlock()       { m.releasing(); m.Mutex.Unlock() }

type RWMutex struct {
	sync.RWMutex
	lockReporter
}

func (m *RWMutex) Lock()         { m.RWMutex.Lock(); m.acquired() }
func (m *RWMutex) TryLock() bool { return m.RWMutex.TryLock() && m.acquired() }
func (m *RWMutex) Unlock()       { m.releasing(); m.RWMutex.Unlock() }

type reportingLock interface {
	reportTo(*serverLife)
	TryLock() bool
	Unlock()
}

// The field is a mutex, a pointer to one, or a struct around one.
func lockInField(field reflect.Value, depth int) reportingLock {
	t, p := field.Type(), unsafe.Pointer(field.UnsafeAddr())
	if t.Kind() == reflect.Ptr {
		t, p = t.Elem(), peekPointer(p)
	}
	if p == nil || t.Kind() != reflect.Struct || t.Name() == "Persister" {
		return nil
	}
	pointer := reflect.NewAt(t, p)
	switch lock := pointer.Interface().(type) {
	case *Mutex:
		return lock
	case *RWMutex:
		return lock
	}
	for i := 0; depth > 0 && i < t.NumField(); i++ {
		if lock := lockInField(pointer.Elem().Field(i), depth-1); lock != nil {
			return lock
		}
	}
	return nil
}

// The lock is the field mu, by Go's convention, or else the first of the least nested mutexes.
func findServerLock(server reflect.Value) reportingLock {
	if field, ok := server.Type().FieldByName("mu"); ok && len(field.Index) == 1 {
		return lockInField(server.Field(field.Index[0]), 1)
	}
	if lock := lockInField(server, 1); lock != nil {
		return lock
	}
	return lockInField(server, 2)
}
