package sharding

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// model is the sequential specification: a single copy of all keys. The keys of a group are checked together, because sums and transfers span
// them, and every other key on its own. The state is a string for a single key, or a []pair for a group.
func model() *engine.Model {
	return &engine.Model{
		Accesses: keyAccesses,

		Init:      func() any { return "" },
		Step:      step,
		Partition: partitionOf,
		Kind:      effect,
		Promised: func(params, in any) bool {
			p := params.(Params)
			switch in.(type) {
			case Transfer:
				return p.Transfers == atomic
			case Sum:
				return p.Transfers == atomic && p.Sums == atMoment
			}
			return true
		},
	}
}

// A pair is a key in a group and its value.
type pair struct{ Key, Value string }

func step(state, in, out any) (bool, any) {
	if _, no := out.(engine.Refusal); no {
		return true, state
	}
	pairs, _ := state.([]pair)
	switch c := in.(type) {
	case Put:
		if group(c.Key) == "" {
			return true, c.Value
		}
		return true, withValue(pairs, c.Key, c.Value)
	case Get:
		value, alone := state.(string)
		if !alone {
			value = valueOf(pairs, c.Key)
		}
		v, told := out.(Value)
		return !told || v.Value == value, state
	case Transfer:
		pairs = withValue(pairs, c.From, strconv.Itoa(amount(valueOf(pairs, c.From))-c.Amount))
		return true, withValue(pairs, c.To, strconv.Itoa(amount(valueOf(pairs, c.To))+c.Amount))
	case Sum:
		t, told := out.(Total)
		for _, p := range pairs {
			t.Sum -= amount(p.Value)
		}
		return !told || t.Sum == 0, state
	}
	return true, state
}

// valueOf returns a key's value, or "".
func valueOf(pairs []pair, key string) string {
	for _, p := range pairs {
		if p.Key == key {
			return p.Value
		}
	}
	return ""
}

// withValue returns a sorted copy of pairs with key set to value.
func withValue(pairs []pair, key, value string) (next []pair) {
	at := 0
	for at < len(pairs) && pairs[at].Key < key {
		at++
	}
	next = append(append(next, pairs[:at]...), pair{key, value})
	if at < len(pairs) && pairs[at].Key == key {
		at++
	}
	return append(next, pairs[at:]...)
}

// partitionOf names the set of operations that in is checked with.
func partitionOf(in any) string {
	switch c := in.(type) {
	case Put:
		return scope(c.Key)
	case Get:
		return scope(c.Key)
	case Transfer:
		return scope(c.From)
	case Sum:
		return c.Group + "/"
	}
	return ""
}

func scope(key string) string {
	if g := group(key); g != "" {
		return g + "/"
	}
	return "=" + key
}

// effect classifies an operation. A put is a plain write only if its key is in no group, because only then does it replace the whole state.
func effect(in, _ any) engine.OpKind {
	switch c := in.(type) {
	case Transfer:
		return engine.AnyOp
	case Put:
		if group(c.Key) != "" {
			return engine.AnyOp
		}
		return engine.WriteOp
	}
	return engine.ReadOp
}
