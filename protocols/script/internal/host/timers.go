package host

import (
	"slices"
	"strings"

	"quorumlab/protocols/script/internal/record"
	"quorumlab/protocols/script/internal/value"
)

// timersPerUnit is how many entries of a timerTable can be copied for a unit of the budget.
const timersPerUnit = 8

// A timerTable lists a node's pending timers that have fields, sorted by key. The simulator identifies a timer by its bytes, but two
// timers are the same if their fields are equal in Python: see [value.Value.Key].
type timerTable []pendingTimer

type pendingTimer struct {
	key  string
	body record.Body
}

func (t timerTable) appendTo(b []byte) []byte {
	for _, timer := range t {
		b = value.AppendText(b, value.String, timer.key)
	}
	return b
}

// replaceTimer removes the pending timer that equals b from the table, and adds b if it is being set. It returns the timer that was
// pending, or else b.
func (m *machine) replaceTimer(b record.Body, set bool) record.Body {
	if !strings.Contains(b.Schema, " ") {
		return b
	}
	s, key := m.step, b.Kind()+" "+string(b.Values.Key())
	i, found := slices.BinarySearchFunc(s.timers, key, func(t pendingTimer, key string) int { return strings.Compare(t.key, key) })
	if !found && !set || found && set && s.timers[i].body == b {
		return b
	}
	if m.overhead += len(s.timers) / timersPerUnit; !s.ownsTimers {
		s.timers, s.ownsTimers = append(make(timerTable, 0, len(s.timers)+1), s.timers...), true
	}
	was := b
	if found {
		was = s.timers[i].body
		s.timers = slices.Delete(s.timers, i, i+1)
	}
	if set {
		s.timers = slices.Insert(s.timers, i, pendingTimer{key, b})
	}
	return was
}
