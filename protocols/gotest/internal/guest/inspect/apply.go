package inspect

import "reflect"

// An ApplyMsg is the layout of the course's type with that name.
type ApplyMsg struct{ isCommand, command, index, isSnapshot, snapshotIndex field }

// NewApplyMsg examines the type.
func NewApplyMsg(t reflect.Type) *ApplyMsg {
	named := func(name string) field {
		f, _ := t.FieldByName(name) // editions differ in which fields they have
		return f.Index
	}
	m := &ApplyMsg{named("CommandValid"), named("Command"), named("CommandIndex"), named("SnapshotValid"), named("SnapshotIndex")}
	if m.index == nil {
		m.index = named("Index")
	}
	return m
}

// Read returns the index of a command with its hash, or of a snapshot. ok is false for a message that the test ignores.
func (m *ApplyMsg) Read(v reflect.Value) (index, command int, isSnapshot, ok bool) {
	if m.isSnapshot != nil && m.isSnapshot.of(v).Bool() {
		return m.snapshotIndex.int(v), 0, true, true
	}
	return m.index.int(v), Hash(m.command.of(v)), false, m.index != nil && (m.isCommand == nil || m.isCommand.of(v).Bool())
}
