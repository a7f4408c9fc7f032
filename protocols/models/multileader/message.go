package multileader

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/version"
)

// Client commands.
type (
	// Put writes a value.
	Put struct {
		Key   string `min:"1" max:"32" required:"true"`
		Value string `min:"1" max:"32" required:"true"`
	}
	// Get reads a register.
	Get struct {
		Key string `min:"1" max:"32" required:"true"`
	}
	// Delete clears a register.
	Delete struct {
		Key string `min:"1" max:"32" required:"true"`
	}
	// Add adds an item to a set.
	Add struct {
		Key  string `help:"the set’s key" min:"1" max:"32" required:"true"`
		Item string `min:"1" max:"32" required:"true"`
	}
	// Remove removes an item from a set.
	Remove struct {
		Key  string `help:"the set’s key" min:"1" max:"32" required:"true"`
		Item string `min:"1" max:"32" required:"true"`
	}
	// Items reads a set.
	Items struct {
		Key string `help:"the set’s key" min:"1" max:"32" required:"true"`
	}
	// Increment increases a counter.
	Increment struct {
		Key string `help:"the counter’s key" min:"1" max:"32" required:"true"`
		By  int    `min:"1" max:"1000000"`
	}
	// Decrement decreases a counter.
	Decrement struct {
		Key      string `help:"the counter’s key" min:"1" max:"32" required:"true"`
		By       int    `min:"1" max:"1000000"`
		IfEnough bool   `help:"reject the decrement if it would take the leader’s local count below 0"`
	}
	// Count reads a counter.
	Count struct {
		Key string `help:"the counter’s key" min:"1" max:"32" required:"true"`
	}
)

// Does names the command in menus.
func (Items) Does() string { return "list items" }

func commands() []any {
	return []any{Put{}, Get{}, Delete{}, Add{}, Remove{}, Items{}, Increment{By: 1}, Decrement{By: 1}, Count{}}
}

// Operation results.
type (
	// Done means that the client's leader has applied the write.
	Done struct{}
	// Values is the result of a read: a register's value, its siblings sorted by write ID, or a set's items.
	Values struct{ Values []string }
	// Number is a counter's value.
	Number struct{ N int }
	// TooFew rejects a decrement that would take the count below 0.
	TooFew struct{ Left int }
	// TimedOut means that no response arrived. The leader may have applied the operation.
	TimedOut struct{}
)

// Refuses marks the result as a refusal.
func (TooFew) Refuses() {}

// Unsure marks the outcome as unknown.
func (TimedOut) Unsure() {}

func (Done) Text() string     { return "ok" }
func (v Values) Text() string { return formatValues(v.Values) }
func (n Number) Text() string { return strconv.Itoa(n.N) }
func (t TooFew) Text() string { return "no, the count is " + strconv.Itoa(t.Left) }
func (TimedOut) Text() string { return "no response" }

// formatValues formats a list of values for narration and views.
func formatValues(values []string) string {
	if len(values) == 0 {
		return "nothing"
	}
	return engine.Plain(strings.Join(values, ", "))
}

// formatWrite names a write in narration. A write with no values clears the key.
func formatWrite(values []string) string {
	if len(values) == 0 {
		return "an empty value"
	}
	return formatValues(values)
}

// Messages.
type (
	// Ask is a client's request. No is its request ID.
	Ask struct {
		No   int `id:"true"`
		What any
	}
	// Answer is the response. Change is the ID that the leader gave the write, or zero if nothing changed.
	Answer struct {
		No     int `id:"true"`
		Result any
		Change version.Dot
	}
	// State carries the sender's full state for some keys.
	State struct{ Objects []Object }
	// Seen acknowledges a State with the sender's causal context for each key.
	Seen struct{ Keys []Reached }
)

// Reached is a leader's causal context for a key.
type Reached struct {
	Key  string
	Seen version.Context
}

// Label returns the text shown next to the message's name.
func (m Ask) Label() string    { return engine.Plain(key(m.What)) }
func (m Answer) Label() string { return engine.TextOf(m.Result) }
func (m State) Label() string {
	if len(m.Objects) == 0 {
		return ""
	}
	label := engine.Plain(m.Objects[0].Key) + "=" + m.Objects[0].text()
	if more := len(m.Objects) - 1; more > 0 {
		label += " and " + strconv.Itoa(more) + " more"
	}
	return label
}

// Intent is engine.No for a refusal, and engine.Yes otherwise.
func (m Answer) Intent() engine.Intent {
	if _, no := m.Result.(engine.Refusal); no {
		return engine.No
	}
	return engine.Yes
}

// Timers.
type (
	// merge fires when changes should be sent to the other leaders.
	merge struct{}
	// retry fires when a client's request times out.
	retry struct{}
)
