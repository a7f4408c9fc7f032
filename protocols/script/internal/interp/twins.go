package interp

import (
	"slices"

	"go.starlark.net/starlark"
)

// Python takes True for 1 and False for 0 in a key, and Starlark does not. Keys
// that differ only in this way are twins, and a table holds at most one of them.

func holdsBool(k value) bool {
	t, ok := k.(starlark.Tuple)
	return is[starlark.Bool](k) || ok && slices.ContainsFunc(t, holdsBool)
}

func withoutBools(k value) value {
	switch x := k.(type) {
	case starlark.Bool:
		n, _ := asInt(k)
		return n
	case starlark.Tuple:
		if holdsBool(k) {
			out := make(starlark.Tuple, len(x))
			for n, element := range x {
				out[n] = withoutBools(element)
			}
			return out
		}
	}
	return k
}

func mayHaveTwin(k value) bool {
	switch k := k.(type) {
	case starlark.Bool:
		return true
	case starlark.Int:
		n, ok := k.Int64()
		return ok && (n == 0 || n == 1)
	case starlark.Float:
		return k == 0 || k == 1
	case starlark.Tuple:
		return slices.ContainsFunc(k, mayHaveTwin)
	}
	return false
}

func inTable(t starlark.Sequence, k value) (found bool) {
	switch t := t.(type) {
	case *starlark.Dict:
		_, found, _ = t.Get(k)
	case *starlark.Set:
		found, _ = t.Has(k)
	}
	return found
}

// twin returns the twin of k that is in t, or else k.
func (i *Interpreter) twin(t starlark.Sequence, k value) value {
	if !mayHaveTwin(k) {
		return k
	}
	normal := k
	if holdsBool(k) {
		normal, i.withoutBoolKeys = withoutBools(k), nil // k may be about to be added
		stored := normal
		if i.mixedKeys {
			stored = i.storedKey(t, normal)
		}
		if inTable(t, stored) {
			return stored
		}
	}
	if !is[starlark.Tuple](k) {
		if !is[starlark.Bool](k) && inTable(t, k.Truth()) {
			return k.Truth()
		}
		return k
	}
	if t.Len() >= crowded {
		if twins := i.tallyOf(t).twins; twins != nil {
			if other := i.get(twins, normal); other != nil && inTable(t, other) {
				return other
			}
		}
		return k
	}
	return i.twinInSmallTable(t, k)
}

// twinInSmallTable looks through a table that has no tally.
func (i *Interpreter) twinInSmallTable(t starlark.Sequence, k value) value {
	if t == i.withoutBoolKeys || inTable(t, k) {
		return k
	}
	found, anyBool := k, false
	for other := range starlark.Elements(t) {
		if holdsBool(other) {
			if anyBool = true; differOnlyInBools(other, k) && i.equal(other, k, 1) {
				found = other
			}
		}
	}
	if !anyBool && !holdsBool(k) {
		i.withoutBoolKeys = t
	}
	return found
}

// differOnlyInBools is a quick test that twins pass, in time that depends only on k.
func differOnlyInBools(other, k value) bool {
	if t, ok := k.(starlark.Tuple); ok {
		u, ok := other.(starlark.Tuple)
		return ok && slices.EqualFunc(u, t, differOnlyInBools)
	}
	if mayHaveTwin(k) {
		return !is[starlark.Tuple](other) && mayHaveTwin(other) && other.Truth() == k.Truth()
	}
	if is[starlark.String](k) || is[starlark.Int](k) {
		equal, _ := starlark.Equal(other, k)
		return equal
	}
	return true
}

// noteTwin records a key of a large table, if it is a tuple with a bool.
func (i *Interpreter) noteTwin(c *tally, k value) {
	if is[starlark.Tuple](k) && holdsBool(k) {
		if c.twins == nil {
			c.twins = new(starlark.Dict)
		}
		i.put(c.twins, withoutBools(k), k)
	}
}
