package s3

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// An item is an object as clients see it.
type item struct{ Key, Body string }

// model is the sequential specification: a sorted list of objects. LIST spans several keys, so histories can't be partitioned by key.
func model() *engine.Model {
	return &engine.Model{
		Accesses: keyAccesses,

		Init:     func() any { return []item(nil) },
		Step:     step,
		Promised: func(params, _ any) bool { return params.(Params).Consistency == strong },
		Kind: func(in, _ any) engine.OpKind {
			switch in.(type) {
			case Put, Delete:
				return engine.AnyOp
			}
			return engine.ReadOp
		},
	}
}

func step(state, in, out any) (bool, any) {
	items, _ := state.([]item)
	if _, no := out.(engine.Refusal); no {
		return true, state
	}
	switch c := in.(type) {
	case Put:
		return true, with(items, c.Key, &c.Body)
	case Delete:
		return true, with(items, c.Key, nil)
	case Get:
		i := slices.IndexFunc(items, func(o item) bool { return o.Key == c.Key })
		switch r := out.(type) {
		case NoSuchKey:
			return i < 0, state
		case Object:
			return i >= 0 && items[i].Body == r.Body, state
		}
	case List:
		if r, told := out.(Keys); told {
			var keys []string
			for _, o := range items {
				if strings.HasPrefix(o.Key, c.Prefix) {
					keys = append(keys, o.Key)
				}
			}
			return slices.Equal(keys, r.Keys), state
		}
	}
	return true, state
}

// with returns a sorted copy of items in which key has the given body, or is removed if body is nil.
func with(items []item, key string, body *string) (next []item) {
	for _, o := range items {
		if o.Key > key && body != nil {
			next, body = append(next, item{key, *body}), nil
		}
		if o.Key != key {
			next = append(next, o)
		}
	}
	if body != nil {
		next = append(next, item{key, *body})
	}
	return next
}
