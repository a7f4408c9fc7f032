package inspect

import (
	"reflect"
	"strconv"
	"strings"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// A Message is the layout of a type of request or reply.
type Message struct {
	term, prev, entries, success, preVote field
	entry                                 entryLayout
	shown                                 []shownField
}

type shownField struct {
	field
	label string
}

// NewMessage examines a type.
func NewMessage(t reflect.Type) *Message {
	fields := candidates(t)
	m := &Message{term: rpcTermNames.find(fields, isInt), prev: prevNames.find(fields, isInt), success: successNames.find(fields, isBool),
		preVote: preVoteNames.find(fields, isBool)}
	m.entries, m.entry = findLog(anyName, fields)
	for _, c := range fields {
		if f := indirect(t).FieldByIndex(c.field); f.IsExported() && indirect(c.typ).Kind() != reflect.Struct {
			m.shown = append(m.shown, shownField{c.field, f.Name + "="})
		}
	}
	return m
}

// MethodOf says which of Raft's RPCs a method such as "Raft.RequestVote" is.
func MethodOf(name string) event.Method {
	switch name = plain(name); {
	case !strings.HasPrefix(name, "raft.") || otherRPCNames.matches(name):
		return event.Other
	case strings.Contains(name, "snap"):
		return event.InstallSnapshot
	case strings.Contains(name, "vote"):
		return event.RequestVote
	case strings.Contains(name, "append"), strings.Contains(name, "entr"), strings.Contains(name, "heart"), strings.Contains(name, "replicat"):
		return event.AppendEntries
	}
	return event.Other
}

// Read returns what the rules need of a message. shift is added to its indexes.
func (m *Message) Read(method event.Method, v reflect.Value, shift int) event.RPC {
	if preVote := m.preVote.of(v); method == event.Other || preVote.IsValid() && preVote.Bool() {
		return event.RPC{}
	}
	rpc := event.RPC{Method: method, Term: m.term.int(v), Index: event.Unknown, Success: event.Unknown}
	if success := m.success.of(v); success.IsValid() && success.Bool() {
		rpc.Success = 1
	} else if success.IsValid() {
		rpc.Success = 0
	}
	entries := m.entries.of(v)
	if rpc.Entries = length(entries); rpc.Entries > 0 {
		rpc.Last = m.entry.read(entries.Index(rpc.Entries - 1))
	}
	if m.prev != nil {
		rpc.Index = m.prev.int(v) + shift + rpc.Entries
	}
	return rpc
}

// stringBytesMax is how much of a string is shown.
const stringBytesMax = 24

// Describe returns a message's fields, with only the length of a list: "Term=3 len(Entries)=2". It calls none of the student's code.
func (m *Message) Describe(v reflect.Value) string {
	b := make([]byte, 0, 128)
	for _, f := range m.shown {
		value, start := f.of(v), len(b)
		b = append(append(b, ' '), f.label...)
		switch kind := value.Kind(); {
		case value.CanInt():
			b = strconv.AppendInt(b, value.Int(), 10)
		case value.CanUint():
			b = strconv.AppendUint(b, value.Uint(), 10)
		case kind == reflect.Bool:
			b = strconv.AppendBool(b, value.Bool())
		case kind == reflect.String && value.Len() > stringBytesMax:
			b = append(append(b, strings.ToValidUTF8(value.String()[:stringBytesMax], "")...), "…"...)
		case kind == reflect.String:
			b = append(b, value.String()...)
		case kind == reflect.Slice || kind == reflect.Map:
			b = append(append(b[:start], " len("...), strings.TrimSuffix(f.label, "=")...)
			b = strconv.AppendInt(append(b, ")="...), int64(value.Len()), 10)
		default:
			b = b[:start]
		}
	}
	return string(b[min(1, len(b)):])
}
