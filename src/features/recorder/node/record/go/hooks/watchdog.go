// A process that hangs is killed before any hook could report. A watchdog therefore writes, while it runs, that the
// process is alive, and where a goroutine is stuck.

package labrpc

import (
	"runtime"
	"sync"
	"sync/atomic"
	"time"
)

const (
	watchdogTick = 250 * time.Millisecond
	// Ticks are counted instead of time, because a busy machine stops the watchdog along with the rest.
	ticksUntilStuck = 4
	// Reading all stacks stops the program for a moment.
	mostStuckReports = 12
)

// A goroutine that holds a lock, or is in a handler or in Make.
type watchedSection struct {
	goroutine string
	// The name of the lock, or else of the function.
	name  string
	lock  *lockReporter
	began time.Time
	stack callStack
	ticks int
	// Set once it has been reported.
	id string
	// Where a handler last released the server's lock.
	source string
}

type sectionTable struct {
	mu      sync.Mutex
	locks   []*watchedSection
	calls   map[string]*watchedSection
	reports int
}

// The running life of each server, by its number.
var watchedLives sync.Map

func (l *serverLife) locked(lock *lockReporter, name, goroutine string) {
	section := &watchedSection{goroutine: goroutine, name: name, lock: lock, began: time.Now()}
	section.stack.capture()
	l.sections.mu.Lock()
	defer l.sections.mu.Unlock()
	l.sections.locks = append(l.sections.locks, section)
}

// Any goroutine may release a lock. Of several readers, the caller's own section ends if it has one.
func (l *serverLife) unlocked(lock *lockReporter, goroutine string) {
	table := &l.sections
	table.mu.Lock()
	defer table.mu.Unlock()
	found := -1
	for i, section := range table.locks {
		if section.lock == lock && (found < 0 || section.goroutine == goroutine) {
			found = i
		}
	}
	if found >= 0 {
		l.reportEnd(table.locks[found])
		table.locks = append(table.locks[:found], table.locks[found+1:]...)
	}
}

func (l *serverLife) called(name, goroutine string) (returned func() (source string)) {
	section, table := &watchedSection{goroutine: goroutine, name: name, began: time.Now()}, &l.sections
	table.mu.Lock()
	defer table.mu.Unlock()
	table.calls[goroutine] = section
	return func() string {
		table.mu.Lock()
		defer table.mu.Unlock()
		l.reportEnd(section)
		delete(table.calls, goroutine)
		return section.source
	}
}

func (l *serverLife) callOf(goroutine string) *watchedSection {
	l.sections.mu.Lock()
	defer l.sections.mu.Unlock()
	return l.sections.calls[goroutine]
}

func (l *serverLife) reportEnd(section *watchedSection) {
	if section.id != "" {
		emitRaw("resume", `"life":"%s","id":"%s"`, l.id, section.id)
	}
}

// A lock matters only if another goroutine waits for it. Handlers pile up behind what is stuck, and are left out then.
func (table *sectionTable) newlyStuck() (stuck []*watchedSection) {
	isExplained := false
	for _, section := range table.locks {
		if section.ticks++; section.ticks >= ticksUntilStuck-1 && atomic.LoadInt32(&section.lock.parleyWaiters) > 0 {
			isExplained = true
			if section.ticks >= ticksUntilStuck && section.id == "" {
				stuck = append(stuck, section)
			}
		}
	}
	var oldest *watchedSection
	for _, section := range table.calls {
		if section.ticks++; oldest == nil || section.began.Before(oldest.began) {
			oldest = section
		}
	}
	if !isExplained && oldest != nil && oldest.ticks > ticksUntilStuck && oldest.id == "" {
		stuck = append(stuck, oldest)
	}
	return stuck
}

func (l *serverLife) reportStuck(stacks func() string) {
	table := &l.sections
	table.mu.Lock()
	defer table.mu.Unlock()
	for _, section := range table.newlyStuck() {
		if table.reports++; table.reports > mostStuckReports {
			return
		}
		section.id = newRawID()
		status, place := whereGoroutineIs(stacks(), section.goroutine)
		emitRaw("stuck", `"life":"%s","id":"%s","since":%d,"name":%s,"isLock":%t,"source":%s,"status":%s,"place":%s`,
			l.id, section.id, section.began.UnixNano()/1000, jsonText(section.name), section.lock != nil,
			jsonText(section.stack.source(isLockWrapper)), jsonText(status), jsonText(place))
	}
}

func allStacks() string {
	for size := 1 << 20; ; size *= 4 {
		buffer := make([]byte, size)
		if length := runtime.Stack(buffer, true); length < size {
			return string(buffer[:length])
		}
	}
}

func reportAlive() { emitRaw("alive", `"process":"%s"`, rawIDPrefix) }

func startWatchdog() {
	go func() {
		for range time.Tick(watchdogTick) {
			reportAlive()
			stacks := ""
			watchedLives.Range(func(_, life interface{}) bool {
				life.(*serverLife).reportStuck(func() string {
					if stacks == "" {
						stacks = allStacks()
					}
					return stacks
				})
				return true
			})
		}
	}()
}
