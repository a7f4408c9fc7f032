package rpc

import "quorumlab/protocols/engine/order"

// A table maps keys to values, as a sorted slice. These grow for the whole run, and checkpoints copy a slice far faster than a map.
type table[V any] []tableRow[V]

type tableRow[V any] struct {
	Key   Key
	Value V
}

func (k Key) before(other Key) bool {
	switch {
	case k.Of != other.Of:
		return k.Of < other.Of
	case k.Call != other.Call:
		return k.Call < other.Call
	}
	return k.Try < other.Try
}

// search returns where a key is, or would be.
func (t table[V]) search(k Key) (at int, found bool) {
	low, high := 0, len(t)
	for low < high {
		if m := (low + high) / 2; t[m].Key.before(k) {
			low = m + 1
		} else {
			high = m
		}
	}
	return low, low < len(t) && t[low].Key == k
}

func (t table[V]) get(k Key) (v V, found bool) {
	if at, found := t.search(k); found {
		return t[at].Value, true
	}
	return v, false
}

// add stores a value, unless the key has one. It reports whether the key is new.
func (t *table[V]) add(k Key, v V) bool {
	at, found := t.search(k)
	if !found {
		*t = order.Insert(*t, at, tableRow[V]{k, v})
	}
	return !found
}
