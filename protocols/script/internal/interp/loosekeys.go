package interp

import (
	"slices"

	"go.starlark.net/starlark"
)

// A loose key may equal a key that Starlark hashes differently. It is an object
// whose __eq__ the program wrote, a member of an IntEnum that equals a bool, or a
// tuple or frozenset with one of these. Such pairs are found by Python's hash.

func isLoose(k value) bool {
	switch k := k.(type) {
	case starlark.Tuple:
		return slices.ContainsFunc(k, isLoose)
	case *frozenSet:
		return k.loose
	case *Instance:
		eq, _ := findMember(k.class.mro[:len(k.class.mro)-1], "__eq__")
		return eq != nil && !is[*libraryMethod](eq) || k.plain != nil && mayHaveTwin(k.plain)
	}
	return false
}

// A keyIndex describes the keys that a table has had during this step.
type keyIndex struct {
	loose  bool              // one of them is loose
	byHash map[int64][]value // nil until a lookup needs it
}

// looseMatch returns the key of t that equals k, if either is loose, or else k.
func (i *Interpreter) looseMatch(t starlark.Sequence, k value) value {
	index := i.keyIndexes[t]
	if index == nil {
		index = &keyIndex{}
		for other := range starlark.Elements(t) {
			index.loose = index.loose || isLoose(other)
		}
		if i.keyIndexes == nil {
			i.keyIndexes = map[value]*keyIndex{}
		}
		i.keyIndexes[t] = index
	}
	if !index.loose && !isLoose(k) || inTable(t, k) {
		return k
	}
	defer t.Iterate().Done() // so that no __eq__ changes t
	if index.byHash == nil {
		index.byHash = map[int64][]value{}
		for other := range starlark.Elements(t) {
			i.indexKey(index, other)
		}
	}
	for _, other := range index.byHash[i.hash(k)] {
		if i.charge(1); inTable(t, other) && i.equal(other, k, 1) {
			return other
		}
	}
	return k
}

// indexKey records a key that has been added to a table.
func (i *Interpreter) indexKey(index *keyIndex, k value) {
	if index.loose = index.loose || isLoose(k); index.byHash != nil {
		i.charge(entryUnits)
		h := i.hash(k)
		index.byHash[h] = append(index.byHash[h], k)
	}
}
