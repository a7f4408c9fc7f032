package host

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/internal/record"
)

// CoverStep implements [record.Coverer].
func (n *node) CoverStep(in engine.Input, out *engine.Out, onLine func(line int)) (f record.Footprint) {
	defer func() {
		switch failure := recover().(type) {
		case nil, *engine.ProgramError:
		default:
			panic(failure)
		}
		f = record.Footprint{Fields: make([]record.FieldValue, len(n.state.fields)), Durable: n.class.Durable,
			DurableLine: cmp.Or(n.class.DurableLine, n.class.Line)}
		for i, field := range n.state.fields {
			f.Fields[i] = record.FieldValue{Name: field.name, Value: string(field.data)}
		}
	}()
	m := n.acquire(n.params)
	defer m.release()
	m.interp.Observe(onLine)
	defer m.interp.Observe(nil)
	n.stepOn(m, in, out)
	return f
}
