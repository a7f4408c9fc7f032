package inspect

import (
	"hash/crc32"
	"reflect"
	"unsafe"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// An entryLayout has the fields of a log entry.
type entryLayout struct {
	term, index, command field
	plain                bool // it is a struct that has an int for the term, and the command, as its own fields
}

// findLog looks for a slice of entries.
func findLog(named pattern, among []candidate) (log field, layout entryLayout) {
	isLog := func(t reflect.Type) bool {
		return indirect(t).Kind() == reflect.Slice && entryTermNames.find(candidates(indirect(t).Elem()), isInt) != nil
	}
	log = named.find(among, isLog)
	for _, c := range among {
		if reflect.DeepEqual(c.field, log) {
			layout = newEntryLayout(indirect(c.typ).Elem())
		}
	}
	return log, layout
}

var anyName = names(``)

func newEntryLayout(t reflect.Type) entryLayout {
	fields := candidates(t)
	isCommand := func(t reflect.Type) bool { return t.Kind() == reflect.Interface }
	l := entryLayout{term: entryTermNames.find(fields, isInt), index: entryIndexNames.find(fields, isInt), command: anyName.find(fields, isCommand)}
	l.plain = t.Kind() == reflect.Struct && len(l.term) == 1 && len(l.command) == 1 && t.Field(l.term[0]).Type.Kind() == reflect.Int
	return l
}

func (l *entryLayout) read(entry reflect.Value) event.Entry {
	if l.plain { // a whole log is read at each change, so this is worth a short cut
		return event.Entry{Term: int(entry.Field(l.term[0]).Int()), Command: Hash(entry.Field(l.command[0]))}
	}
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
