package tracing

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// A Carry is a mode of trace context propagation.
type Carry string

const (
	// Headers is what automatic instrumentation does: messages sent while handling a message or a command carry its context. Context
	// is lost when the node acts later on its own, such as when it publishes from an outbox.
	Headers Carry = "headers"
	// Timers also propagates context through timers. Deferred work for several operations is attributed to one of them.
	Timers Carry = "timers"
	// Subject also separates that work by the subject of each message.
	Subject Carry = "subject"
)

// Carries lists all propagation modes.
func Carries() []string { return []string{string(Headers), string(Timers), string(Subject)} }

// ParseCarry parses a propagation mode.
func ParseCarry(s string) (Carry, error) {
	if !slices.Contains(Carries(), s) {
		return "", say.Errorf("expected %s, not %s", engine.OneOf(Carries()), engine.Quote(s))
	}
	return Carry(s), nil
}

// Parent returns a message's traceparent header (W3C, Trace Context, 3.2). The trace and span IDs derive from the events in which
// they began. It returns "" for a response or an unknown message.
func (t *Traces) Parent(m sim.MsgID) string {
	s := t.asked[m]
	if s == nil {
		return ""
	}
	root := s
	for root.parent != nil {
		root = root.parent
	}
	return say.Sprintf("00-%s-%s-01", hex(root.id, 32), hex(s.id, 16))
}

func hex(n uint64, digits int) string {
	b := make([]byte, digits)
	for i := digits - 1; i >= 0; i, n = i-1, n>>4 {
		b[i] = "0123456789abcdef"[n&15]
	}
	return string(b)
}

// spanID combines an event with the 1-based index of one of its effects. The index is 0 for an operation.
func spanID(k sim.EventID, effect int) uint64 { return uint64(k)<<16 | uint64(effect) }

// A subjectIndex maps message subjects to the spans that a node has handled.
type subjectIndex struct {
	about map[string]*Span
	log   []logEntry // the node's recent log output
}

// A logEntry is what a node logged while working on a span.
type logEntry struct {
	on    *Span
	notes []byte
}

const logMax = 1 << 10 // per node; at the limit, the older half is dropped

func (d *subjectIndex) record(on *Span, notes []byte) {
	if len(d.log) == logMax {
		d.log = append(d.log[:0], d.log[logMax/2:]...)
	}
	d.log = append(d.log, logEntry{on, notes})
}

// on returns the span for a message about subject, sent while the node was working on s. If no incoming message had that subject,
// such as an order ID that the node assigned itself, it uses the span that first logged it.
func (d *subjectIndex) on(subject string, s *Span) *Span {
	if subject == "" || s != nil && s.Subject == subject {
		return s
	}
	if of := d.about[subject]; of != nil {
		return of
	}
	for _, x := range d.log {
		if mentions(x.notes, subject) {
			s = x.on
			break
		}
	}
	if s != nil {
		d.about[subject] = s
	}
	return s
}

// mentions reports whether text contains word as a whole word.
func mentions(text []byte, word string) bool {
	letter := func(i int) bool {
		return i >= 0 && i < len(text) && (text[i] >= '0' && text[i] <= '9' || text[i]|0x20 >= 'a' && text[i]|0x20 <= 'z')
	}
	for i := 0; i+len(word) <= len(text); i++ {
		if text[i] == word[0] && string(text[i:i+len(word)]) == word && !letter(i-1) && !letter(i+len(word)) {
			return true
		}
	}
	return false
}
