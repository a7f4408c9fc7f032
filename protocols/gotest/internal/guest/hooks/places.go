package hooks

import (
	"path"
	"runtime"
	"strconv"
	"strings"

	"quorumlab/protocols/gotest/internal/guest/event"
	"quorumlab/protocols/gotest/internal/guest/kernel"
)

// callers has the words for each return address that has been seen: ", called from raft.go:12,".
var callers = map[uintptr]string{}

// Assigns comes before a statement that assigns a part of Raft's state. In a helper function, its caller is named too.
func Assigns(part event.Part, place string, inHelper bool) {
	s := running()
	if s == nil || part == event.LogPart && s.places[part] != "" {
		return
	}
	if s.places[part] = place; inHelper {
		var address [1]uintptr
		runtime.Callers(3, address[:]) // after Callers, Assigns and the helper
		s.places[part] += calledFrom(address[0])
	}
}

func calledFrom(address uintptr) string {
	words, known := callers[address]
	if !known {
		// A handler is called by package reflect, and a goroutine by the runtime.
		frame, _ := runtime.CallersFrames([]uintptr{address}).Next()
		if strings.Contains(frame.Function, "raft") {
			words = ", called from " + path.Base(frame.File) + ":" + strconv.Itoa(frame.Line) + ","
		}
		callers[address] = words
	}
	return words
}

// Locks comes before a statement that locks a mutex.
func Locks(place string) { kernel.Running.Place = place }
