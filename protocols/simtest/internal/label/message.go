package label

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"quorumlab/protocols/internal/recording"
)

// An item is a request, a response or a piece of control traffic. It can span messages.
type item struct {
	role     recording.Role
	name     string
	reported bool // an earlier message had this name
}

func control(name string) *item { return &item{role: recording.Control, name: name} }

// A message collects the items that one message has bytes of.
type message struct {
	parts []part
	stack []uintptr // of its first Write; may be empty
}

type part struct {
	*item
	detail string
	early  bool // it came before the failure that names the message
}

// partsMax is more parts than a detail has room for.
const partsMax = 32

// add notes that the message has bytes of an item, and appends to that item's detail.
func (m *message) add(it *item, detail string) {
	if len(m.parts) > 0 && m.parts[0].role == recording.Control && it.role != recording.Control {
		m.parts = nil // control traffic is only named when it travels alone
	}
	switch i := slices.IndexFunc(m.parts, func(p part) bool { return p.item == it }); {
	case i >= 0 && len(m.parts[i].detail) <= detailMax:
		m.parts[i].detail += detail
	case i < 0 && len(m.parts) < partsMax && (len(m.parts) == 0 || it.role != recording.Control):
		m.parts = append(m.parts, part{item: it, detail: detail})
	}
}

// addFailure adds an error that names the message even if responses come before it, as they do in a pipeline.
func (m *message) addFailure(it *item, detail string) {
	if len(m.parts) == 0 || m.parts[0].role != recording.Response {
		m.add(it, detail)
		return
	}
	m.parts = m.parts[:min(len(m.parts), partsMax-1)]
	for i := range m.parts {
		m.parts[i].early = true
	}
	m.parts = slices.Insert(m.parts, 0, part{item: it, detail: detail})
}

// label names the message after its first item, and lists the others in the detail.
func (m *message) label() Label {
	var l Label
	for i, p := range m.parts {
		name := cmp.Or(tidy(p.name, nameMax), "data")
		if p.reported {
			name = withSuffix(name, " (continued)")
		}
		if p.reported = true; i == 0 {
			l = Label{p.role, name, p.detail}
			continue
		}
		if l.Detail = strings.TrimSpace(l.Detail); l.Detail != "" {
			l.Detail += "; "
		}
		if p.early {
			l.Detail += "after " + name + " " + p.detail
		} else {
			l.Detail += "then " + name + " " + p.detail
		}
	}
	l.Detail = tidy(l.Detail, detailMax)
	return l
}

// tidy returns one line of printable text.
func tidy(text string, limit int) string {
	if !strings.Contains(text, "  ") && !strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r > '~' }) {
		return recording.Clip(strings.TrimSpace(text), limit)
	}
	words := strings.FieldsFunc(strings.ToValidUTF8(text, ""), func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) })
	return recording.Clip(strings.Join(words, " "), limit)
}

func withSuffix(name, suffix string) string {
	return recording.Clip(name, nameMax-len(suffix)) + suffix
}

func size(n int) string {
	if n == 1 {
		return "1 byte"
	}
	return strconv.Itoa(n) + " bytes"
}

// rpcResponse returns the item for the response to a method, which may be unknown.
func rpcResponse(method string, failed bool) *item {
	if failed {
		return &item{role: recording.Error, name: withSuffix(method, " error")}
	}
	return &item{role: recording.Response, name: withSuffix(method, " response")}
}

// A list joins words with spaces, and ignores those that no detail has room for.
type list struct{ strings.Builder }

func (l *list) add(word string) {
	if word == "" || l.Len() > detailMax {
		return
	}
	if l.Len() > 0 {
		l.WriteByte(' ')
	}
	l.WriteString(word)
}

// spaced returns the words so that more can be appended.
func (l *list) spaced() string {
	if l.Len() == 0 {
		return ""
	}
	return l.String() + " "
}

// unbraced removes the braces around an outermost value.
func unbraced(value string) string {
	if inner, ok := strings.CutPrefix(value, "{"); ok {
		return strings.TrimSuffix(inner, "}")
	}
	return value
}
