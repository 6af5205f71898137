// These types replace the mutexes of the Raft package. The server's own lock reports its critical sections, and the
// watchdog follows all locks among its fields.

package labrpc

import (
	"reflect"
	"sync"
	"sync/atomic"
	"unsafe"
)

type lockOwner struct {
	life   *serverLife
	name   string
	isMain bool
}

type lockReporter struct {
	parleyOwner   atomic.Value
	parleyWaiters int32
}

func (r *lockReporter) reportTo(owner lockOwner) { r.parleyOwner.Store(owner) }

func (r *lockReporter) acquire(lock func(), isExclusive bool) {
	atomic.AddInt32(&r.parleyWaiters, 1)
	lock()
	atomic.AddInt32(&r.parleyWaiters, -1)
	r.acquired(isExclusive)
}

func (r *lockReporter) acquired(isExclusive bool) bool {
	if owner, ok := r.parleyOwner.Load().(lockOwner); ok {
		goroutine := goroutineID()
		owner.life.locked(r, owner.name, goroutine)
		if owner.isMain && isExclusive {
			owner.life.enterSection(goroutine)
		}
	}
	return true
}

func (r *lockReporter) releasing(isExclusive bool) {
	owner, ok := r.parleyOwner.Load().(lockOwner)
	if !ok {
		return
	}
	reader := ""
	if !isExclusive {
		reader = goroutineID()
	} else if owner.isMain {
		owner.life.leaveSection()
	}
	owner.life.unlocked(r, reader)
}

type Mutex struct {
	sync.Mutex
	lockReporter
}

func (m *Mutex) Lock()         { m.acquire(m.Mutex.Lock, true) }
func (m *Mutex) TryLock() bool { return m.Mutex.TryLock() && m.acquired(true) }
func (m *Mutex) Unlock()       { m.releasing(true); m.Mutex.Unlock() }

type RWMutex struct {
	sync.RWMutex
	lockReporter
}

func (m *RWMutex) Lock()          { m.acquire(m.RWMutex.Lock, true) }
func (m *RWMutex) TryLock() bool  { return m.RWMutex.TryLock() && m.acquired(true) }
func (m *RWMutex) Unlock()        { m.releasing(true); m.RWMutex.Unlock() }
func (m *RWMutex) RLock()         { m.acquire(m.RWMutex.RLock, false) }
func (m *RWMutex) TryRLock() bool { return m.RWMutex.TryRLock() && m.acquired(false) }
func (m *RWMutex) RUnlock()       { m.releasing(false); m.RWMutex.RUnlock() }

type reportingLock interface {
	reportTo(lockOwner)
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

func (l *serverLife) watchLocks(server reflect.Value, main reportingLock) {
	name := "mu"
	for i := 0; i < server.NumField(); i++ {
		if lock := lockInField(server.Field(i), 1); lock == main {
			name = server.Type().Field(i).Name
		} else if lock != nil {
			lock.reportTo(lockOwner{l, server.Type().Field(i).Name, false})
		}
	}
	main.reportTo(lockOwner{l, name, true})
}
