// Package record has the Go types in which the simulator carries a program's messages, timers, commands, parameters and results.
// They are comparable plain data, so it copies and encodes them like those of any other engine.
package record

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/internal/value"
)

// labelMax is how many bytes of a value are shown beside an arrow or in a sentence.
const labelMax = 60

// textMax is how many bytes of a value an inspector shows.
const textMax = 2000

// A Body is a kind with the values of its fields.
type Body struct {
	// Schema is the kind followed by the names of the fields, separated by spaces. The name of a command's or parameter's field is
	// followed by ":" and its Type.
	Schema string
	Values value.Value // a tuple
}

// Kind returns the name of the message, timer or command.
func (b Body) Kind() string {
	kind, _, _ := strings.Cut(b.Schema, " ")
	return kind
}

// Names returns the names of the fields, as the program spells them.
func (b Body) Names() []string {
	names := strings.Split(b.Schema, " ")[1:]
	for i := range names {
		names[i], _, _ = strings.Cut(names[i], ":")
	}
	return names
}

// Label returns the fields in short: "seq=1, n=5".
func (b Body) Label() string { return b.fields(labelMax, ", ") }

// Call returns the kind with its Label: "add(seq=1, n=5)".
func (b Body) Call() string { return b.Kind() + "(" + b.Label() + ")" }

// Text returns the kind and the fields as other engines print them, with more of each value: "add seq=1 n=5".
func (b Body) Text() string { return strings.TrimSuffix(b.Kind()+" "+b.fields(textMax, " "), " ") }

func (b Body) fields(limit int, separator string) string {
	names := b.Names()
	for i, v := range b.Values.Expand().Items() {
		names[i] += "=" + v.Repr(limit)
	}
	return engine.Plain(strings.Join(names, separator))
}

// The types of a protocol's declaration. Each serves all kinds.
type (
	// A Message is handled by on_KIND.
	Message struct{ Body }
	// A Timer is handled by timer_KIND.
	Timer struct{ Body }
	// A Command is handled by do_KIND.
	Command struct{ Body }
	// Params are a program's upper-case constants.
	Params struct{ Body }
)

// Does implements [engine.Doer]. A chapter then reads "n1 calls commit", since the command may not do what its name says.
func (c Command) Does() string { return "call " + c.Kind() }

// A Result is the argument of done.
type Result struct{ Value value.Value }

// Text returns the result as a Python literal.
func (r Result) Text() string { return engine.Plain(r.Value.Repr(textMax)) }

// Label returns the result in short.
func (r Result) Label() string { return engine.Plain(r.Value.Str(labelMax)) }

// A Refusal is the argument of refuse: the command had no effect.
type Refusal struct{ Why string }

// Refuses implements [engine.Refusal].
func (Refusal) Refuses() {}

// Text returns the reason.
func (r Refusal) Text() string { return "refused: " + engine.Plain(r.Why) }
