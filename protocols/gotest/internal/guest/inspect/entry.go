package inspect

import (
	"hash/crc32"
	"reflect"
	"unsafe"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// An entryLayout has the fields of a log entry.
type entryLayout struct{ term, index, command field }

// findLog looks for a slice of entries.
func findLog(among []candidate) (log field, layout entryLayout) {
	isLog := func(t reflect.Type) bool {
		return indirect(t).Kind() == reflect.Slice && entryTermNames.find(candidates(indirect(t).Elem()), isInt) != nil
	}
	log = logNames.find(among, isLog)
	for _, c := range among {
		if reflect.DeepEqual(c.field, log) {
			fields := candidates(indirect(c.typ).Elem())
			isCommand := func(t reflect.Type) bool { return t.Kind() == reflect.Interface }
			layout = entryLayout{entryTermNames.find(fields, isInt), entryIndexNames.find(fields, isInt), anyName.find(fields, isCommand)}
		}
	}
	return log, layout
}

var anyName = names(``)

func (l *entryLayout) read(entry reflect.Value) event.Entry {
	return event.Entry{Term: l.term.int(entry), Command: Hash(l.command.of(entry))}
}

// hashedBytes is how much of a string is hashed.
const hashedBytes = 16

// Hash identifies the commands that Raft's tests use, which are ints and strings. It returns 0 for others.
func Hash(command reflect.Value) int {
	if command.Kind() == reflect.Interface {
		command = command.Elem()
	}
	switch command.Kind() {
	case reflect.Int:
		return int(command.Int())
	case reflect.String:
		s := command.String()
		return int(crc32.ChecksumIEEE(unsafe.Slice(unsafe.StringData(s), min(len(s), hashedBytes))))
	}
	return 0
}
