// The functions that ../instrument/places.go calls from the lab's code. Outside `parley record`, they record nothing.

package labrpc

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"sync"
)

type recordedEnd struct {
	from *serverLife
	to   int
}

var (
	recordedEnds sync.Map
	// The life of each server, persister and apply channel, by address.
	recordedOwners sync.Map
)

func addressOf(part interface{}) interface{} {
	if value := reflect.ValueOf(part); value.Kind() == reflect.Ptr || value.Kind() == reflect.Chan {
		return value.UnsafePointer()
	}
	return nil
}

func lifeOwning(part interface{}) *serverLife {
	owner, _ := recordedOwners.Load(addressOf(part))
	life, _ := owner.(*serverLife)
	return life
}

type recordedTest interface {
	Name() string
	Failed() bool
}

func RecordTest(t recordedTest) (ended func()) {
	rawFileOnce.Do(createRawFile)
	emitRaw("test", `"name":%s`, jsonText(t.Name()))
	return func() {
		panicked := new(callStack).capture().isPanicking()
		emitRaw("end", `"name":%s,"failed":%t,"panicked":%t`, jsonText(t.Name()), t.Failed() || panicked, panicked)
		for _, table := range []*sync.Map{&recordedEnds, &recordedOwners, &watchedLives} {
			table.Range(func(key, _ interface{}) bool { table.Delete(key); return true })
		}
	}
}

func RecordCleanup() { emitRaw("cleanup", "") }

// RecordedProgram replaces the server's program with the one that was built with these hooks.
func RecordedProgram(path string) string {
	if built := os.Getenv("PARLEY_SERVER_PROGRAM"); built != "" && filepath.Base(built) == filepath.Base(path) {
		return built
	}
	return path
}

func RecordStart(peers []*ClientEnd, me int, persister, applyCh interface{}) (made func(result interface{})) {
	var ends []string
	for _, peer := range peers {
		if peer != nil && peer.endname != nil {
			ends = append(ends, jsonText(peer.endname))
		}
	}
	// An author's unit test may make a server that is on no network.
	if rawFile.Load() == nil || len(ends) < len(peers) || me >= len(ends) {
		return func(interface{}) {}
	}
	life := newServerLife()
	emitRaw("start", `"life":"%s","node":%d,"ends":[%s]`, life.id, me, strings.Join(ends, ","))
	for to, peer := range peers {
		recordedEnds.Store(peer, recordedEnd{life, to})
	}
	recordedOwners.Store(addressOf(persister), life)
	recordedOwners.Store(addressOf(applyCh), life)
	watchedLives.Store(me, life)
	reportAlive()
	returned := life.called("Make", goroutineID())
	return func(result interface{}) {
		returned()
		server := reflect.ValueOf(reflect.ValueOf(result).Elem().Interface())
		if server.Kind() == reflect.Ptr && server.Elem().Kind() == reflect.Struct {
			recordedOwners.Store(server.UnsafePointer(), life)
			life.watch(server)
		}
	}
}

func RecordKill(server interface{}) {
	if life := lifeOwning(server); life != nil {
		emitRaw("kill", `"life":"%s"`, life.id)
	}
}

func recordDiskAccess(persister interface{}, record func(*serverLife)) (done func()) {
	life := lifeOwning(persister)
	if life == nil {
		return func() {}
	}
	life.diskMu.Lock()
	record(life)
	return life.diskMu.Unlock
}

func RecordSave(persister interface{}) (done func()) {
	return recordDiskAccess(persister, (*serverLife).save)
}

func RecordCopy(persister interface{}) (done func()) {
	return recordDiskAccess(persister, func(life *serverLife) { emitRaw("copy", `"life":"%s"`, life.id) })
}

func RecordApply(applyCh, message interface{}) {
	if life := lifeOwning(applyCh); life != nil {
		emitRaw("apply", `"life":"%s","body":%s`, life.id, life.output(message))
	}
}

func recordLink(end interface{}, up bool) { emitRaw("link", `"end":%s,"up":%t`, jsonText(end), up) }

func recordRemove(server interface{}) { emitRaw("remove", `"server":%s`, jsonText(server)) }

// The call's id travels in the method's name, which crosses processes and is not counted as payload.
func recordCall(client *ClientEnd, method *string, request interface{}) (returned func(ok *bool)) {
	found, _ := recordedEnds.Load(client)
	end, known := found.(recordedEnd)
	if !known {
		return func(*bool) {}
	}
	id, life := newRawID(), end.from
	emitRaw("send", `"life":"%s","id":"%s","to":%d,"method":%s,"source":%s,"body":%s`, life.id, id, end.to,
		jsonText(*method), jsonText(new(callStack).capture().source(isSendWrapper)), life.output(request))
	*method += "#" + id
	return func(ok *bool) {
		emitRaw("return", `"life":"%s","id":"%s","goroutine":"%s","ok":%t`, life.id, id, goroutineID(), *ok)
	}
}

type recordedCall struct{ method, id string }

func takeCall(method *string) (call recordedCall) {
	call.method, call.id, _ = strings.Cut(*method, "#")
	*method = call.method
	return call
}

// The arguments are the server, the request and the reply.
func recordHandler(call recordedCall, handler reflect.Value, arguments []reflect.Value) []reflect.Value {
	life := lifeOwning(arguments[0].Interface())
	if life == nil || call.id == "" {
		return handler.Call(arguments)
	}
	goroutine, hasReturned := goroutineID(), false
	emitRaw("deliver", `"life":"%s","id":"%s","goroutine":"%s"`, life.id, call.id, goroutine)
	returned := life.called(call.method[strings.LastIndexByte(call.method, '.')+1:], goroutine)
	defer func() {
		if !hasReturned && new(callStack).capture().isPanicking() {
			life.panicked()
		}
	}()
	results := handler.Call(arguments)
	hasReturned = true
	emitRaw("reply", `"life":"%s","id":"%s","goroutine":"%s","source":%s,"body":%s`, life.id, call.id, goroutine,
		jsonText(returned()), life.output(arguments[2].Interface()))
	return results
}
