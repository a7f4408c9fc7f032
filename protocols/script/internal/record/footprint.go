package record

import "quorumlab/protocols/engine"

// A Footprint is what a step leaves in its node.
type Footprint struct {
	Fields      []FieldValue // sorted by name
	Durable     []string
	DurableLine int // lists them, or else starts the class
}

// A FieldValue is a field of a node, and its encoded value.
type FieldValue struct{ Name, Value string }

// A Coverer is a node that can report the lines of a step, much faster than an [engine.Tracer], because it leaves out their effects.
type Coverer interface {
	// CoverStep is Step, and calls onLine before each line. If the step fails, it returns the previous step's footprint.
	CoverStep(in engine.Input, out *engine.Out, onLine func(line int)) Footprint
}
