package record

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/script/internal/value"
)

// An Agreed is the fact that a call of agree reports.
type Agreed struct {
	Key, Value value.Value
	Line       int // as in Failed
}

// Text describes the fact.
func (a Agreed) Text() string {
	return engine.Plain(a.Key.Str(labelMax) + " is " + a.Value.Repr(labelMax))
}

// An Agreement is the monitor for agree: all calls with equal keys must give equal values.
type Agreement struct{ values map[value.Value]value.Value }

// Observe implements [engine.Observer].
func (a *Agreement) Observe(at engine.NodeID, fact any) error {
	f, ok := fact.(Agreed)
	if !ok {
		return nil
	}
	key := f.Key.Key()
	if earlier, ok := a.values[key]; ok && !value.Equal(earlier, f.Value) {
		return Failed{say.Sprintf("%v says that %s, but earlier it was %s", at, f.Text(), earlier.Repr(labelMax)), f.Line}.Err()
	}
	if a.values == nil {
		a.values = map[value.Value]value.Value{}
	}
	a.values[key] = f.Value
	return nil
}

// A Failed is a check that did not hold. As a fact, it reports a failed assert in after_step.
type Failed struct {
	Why  string
	Line int // 0 in a lab's checks, whose line numbers would mean nothing to the student
}

// Err returns the failure as the error of an invariant or a monitor.
func (f Failed) Err() error {
	if f.Line == 0 {
		return engine.Violated("%s", engine.Plain(f.Why))
	}
	return &engine.ProgramError{Line: f.Line, Text: f.Why}
}

// Assertions is the monitor for the asserts in after_step.
type Assertions struct{}

// Observe implements [engine.Observer].
func (*Assertions) Observe(_ engine.NodeID, fact any) error {
	if f, ok := fact.(Failed); ok {
		return f.Err()
	}
	return nil
}
