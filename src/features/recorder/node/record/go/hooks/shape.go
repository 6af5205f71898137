// Decides from types alone which parts of a server or a message are recorded.

package labrpc

import (
	"path"
	"reflect"
	"strings"
)

// The recorded part of a type. A nil shape means that nothing is recorded.
type shape struct {
	typ     reflect.Type
	kind    reflect.Kind
	size    uintptr
	element *shape
	members []shapeMember
	// A log is a slice of structs that hold an interface{}, which is the command.
	isLog bool
}

type shapeMember struct {
	name   string
	offset uintptr
	*shape
}

var rpcPackagePath = reflect.TypeOf(shape{}).PkgPath()

func isIntegerKind(kind reflect.Kind) bool { return kind >= reflect.Int && kind <= reflect.Uint64 }

// Timers, loggers and the lab's own machinery are not the author's state.
func isAuthorsStruct(t reflect.Type, enclosing []reflect.Type) bool {
	for _, outer := range enclosing {
		if outer == t {
			return false
		}
	}
	where := t.PkgPath()
	if where == rpcPackagePath || t.Name() == "Persister" {
		return false
	}
	return len(enclosing) == 0 || where == "" || where == enclosing[0].PkgPath() ||
		strings.HasPrefix(where, path.Dir(rpcPackagePath)+"/")
}

// Reading a map during a write is fatal, so a map is left out if a second lock may be what guards it.
func hasSecondLock(enclosing []reflect.Type) bool {
	locks := 0
	for _, t := range enclosing {
		for i := 0; i < t.NumField(); i++ {
			if strings.HasSuffix(t.Field(i).Type.String(), "Mutex") {
				locks++
			}
		}
	}
	return locks > 1
}

func (s *shape) pointee() *shape {
	if s.kind == reflect.Ptr {
		return s.element
	}
	return s
}

func (s *shape) holdsCommand() bool {
	for _, member := range s.pointee().members {
		if member.kind == reflect.Interface || member.holdsCommand() {
			return true
		}
	}
	return false
}

// enclosing lists the structs around t, outermost first.
func shapeOf(t reflect.Type, enclosing []reflect.Type) *shape {
	s := &shape{typ: t, kind: t.Kind(), size: t.Size()}
	recorded := false
	switch s.kind {
	case reflect.Bool, reflect.String:
		recorded = true
	case reflect.Interface:
		recorded = t.NumMethod() == 0
	case reflect.Ptr, reflect.Slice, reflect.Array:
		s.element = shapeOf(t.Elem(), enclosing)
		recorded = s.element != nil
		s.isLog = recorded && s.kind == reflect.Slice && s.element.holdsCommand()
	case reflect.Map:
		recorded = isIntegerKind(t.Key().Kind()) && isIntegerKind(t.Elem().Kind()) && !hasSecondLock(enclosing)
	case reflect.Struct:
		if value, ok := t.FieldByName("v"); ok && t.PkgPath() == "sync/atomic" && value.Offset == 0 {
			return shapeOf(value.Type, enclosing)
		}
		for i := 0; i < t.NumField() && isAuthorsStruct(t, enclosing); i++ {
			field := t.Field(i)
			if inner := shapeOf(field.Type, append(enclosing, t)); inner != nil {
				s.members = append(s.members, shapeMember{field.Name, field.Offset, inner})
			}
		}
		recorded = len(s.members) > 0
	default:
		recorded = isIntegerKind(s.kind) && t.PkgPath() != "time"
	}
	if !recorded {
		return nil
	}
	return s
}
