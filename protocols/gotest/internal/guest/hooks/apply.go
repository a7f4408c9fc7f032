package hooks

import (
	"reflect"

	"quorumlab/protocols/gotest/internal/guest/event"
	"quorumlab/protocols/gotest/internal/guest/inspect"
)

var applyMsg *inspect.ApplyMsg

// Applies comes when the test has received a message from a Raft's applyCh.
func Applies(channel, message any) {
	s, v := serverOf(channel), reflect.ValueOf(message)
	if s.id() <= 0 || v.Kind() != reflect.Struct {
		return
	}
	if applyMsg == nil {
		applyMsg = inspect.NewApplyMsg(v.Type())
	}
	if index, command, isSnapshot, ok := applyMsg.Read(v); ok {
		s.sample()
		emit(&event.Event{Kind: event.Applied, Host: s.id(), Index: index, OK: !isSnapshot, Entry: event.Entry{Command: command}})
	}
}

// Awaits comes when the test is ready for the next one.
func Awaits(channel any) {
	if s := serverOf(channel); s.id() > 0 {
		emit(&event.Event{Kind: event.Awaited, Host: s.id()})
	}
}
