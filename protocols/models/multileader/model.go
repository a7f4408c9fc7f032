package multileader

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A singleCopy is one key's register, set and counter on a single server.
type singleCopy struct {
	Values, Items []string
	Count         int
}

// model is the sequential specification. It is only measured, because leaders don't coordinate.
func model() *engine.Model {
	return &engine.Model{
		Measured:  true,
		Init:      func() any { return singleCopy{} },
		Partition: key,
		Step:      modelStep,
		Accesses:  keyAccesses,
	}
}

func modelStep(state, in, out any) (ok bool, next any) {
	s := state.(singleCopy)
	values, _ := out.(Values)
	switch c := in.(type) {
	case Get:
		return out == nil || slices.Equal(values.Values, s.Values), s
	case Items:
		return out == nil || slices.Equal(values.Values, s.Items), s
	case Count:
		return out == nil || out == Number{s.Count}, s
	case Put:
		s.Values = []string{c.Value}
	case Delete:
		s.Values = nil
	case Add:
		s.Items = sortedUnique(append(slices.Clone(s.Items), c.Item))
	case Remove:
		s.Items = sortedUnique(slices.DeleteFunc(slices.Clone(s.Items), func(item string) bool { return item == c.Item }))
	case Increment:
		s.Count += c.By
	case Decrement:
		if c.IfEnough && s.Count < c.By {
			return out == nil || out == TooFew{s.Count}, s
		}
		s.Count -= c.By
		return out == nil || out == Done{}, s
	}
	return true, s
}
