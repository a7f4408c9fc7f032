package interp

import (
	"math"
	"math/big"

	"go.starlark.net/starlark"
)

const (
	tableUnits = 24 // an empty dict or set takes about 500 bytes
	entryUnits = 8
	// keyDepthMax keeps tuples within the depth to which Starlark compares keys.
	keyDepthMax = 8
)

// key charges for looking up k in t, and returns the key to use: k or its twin.
func (i *Interpreter) key(t starlark.Sequence, k value) value {
	equatable := i.equatable
	units := i.chargeKey(k, 0)
	if t.Len() >= crowded {
		if n := *i.tallyOf(t).bucket(k); n > crowded {
			i.charge(product(n, units))
		}
	}
	if i.mixedKeys || i.equatable != equatable {
		k = i.storedKey(t, k)
	}
	if k = i.twin(t, k); i.looseKeys && t.Len() > 0 {
		return i.looseMatch(t, k)
	}
	return k
}

// chargeKey checks that k is hashable, and charges for hashing it once.
func (i *Interpreter) chargeKey(k value, depth int) (units int) {
	units = 1
	switch k := k.(type) {
	case starlark.Int, starlark.Bool, starlark.NoneType:
	case starlark.Float:
		if units++; math.Abs(float64(k)) > math.MaxInt32 {
			units += 4 * bigUnits
		}
	case starlark.String:
		units += len(k) / bytesPerUnit
	case starlark.Tuple:
		if depth == keyDepthMax {
			i.abort("ValueError: a dict key or set element may be nested at most %d deep", keyDepthMax)
		}
		i.charge(1)
		for _, element := range k {
			units += i.chargeKey(element, depth+1)
		}
		return units
	case *Instance:
		i.rehash(k)
	case *frozenSet:
		i.charge(k.units)
		return k.units + i.chargeKey(starlark.Tuple(i.elements(k)), depth)
	case *starlark.List, *starlark.Dict, *starlark.Set:
		i.typeError("unhashable type: '%s'; use a tuple as a dict key or set element", k.Type())
	default:
		if _, err := k.Hash(); err != nil {
			i.typeError("unhashable type: '%s'", k.Type())
		}
	}
	i.charge(units)
	return units
}

// crowded is the number of keys in one bucket from which lookups cost extra.
const crowded = 32

// A tally counts the keys in each bucket of a large dict or set. Keys that
// collide, such as the multiples of 2**32, make each lookup take linear time.
type tally struct {
	buckets []int
	twins   *starlark.Dict // the tuples with bools among its keys, by their twins without; may be nil
}

// keysPerBucket is about the highest load of Starlark's hash table.
const keysPerBucket = 6

func (i *Interpreter) tallyOf(t starlark.Sequence) *tally {
	if c := i.tallies[t]; c != nil && t.Len() <= keysPerBucket*len(c.buckets) {
		return c
	}
	size := 1
	for keysPerBucket*size < t.Len() {
		size *= 2
	}
	c := &tally{buckets: make([]int, size)}
	for k := range starlark.Elements(t) {
		*c.bucket(k)++
		i.noteTwin(c, k)
	}
	if i.tallies == nil {
		i.tallies = map[value]*tally{}
	}
	i.tallies[t] = c
	return c
}

func (c *tally) bucket(k value) *int {
	h, _ := unseeded(k).Hash()
	return &c.buckets[h&uint32(len(c.buckets)-1)]
}

// unseeded replaces the strings that Starlark hashes with a random seed, so that
// tallies, and with them charges, are the same in every process.
func unseeded(k value) value {
	const seededFrom = 12
	switch x := k.(type) {
	case starlark.String:
		if len(x) >= seededFrom {
			return starlark.MakeInt64(fnv(string(x)) >> 32)
		}
	case *Instance:
		if x.hashesAsPlain() {
			return unseeded(x.plain)
		}
	case *starlark.Function:
		return unseeded(starlark.String(x.Name()))
	case starlark.Tuple:
		out := make(starlark.Tuple, len(x))
		for n, element := range x {
			out[n] = unseeded(element)
		}
		return out
	}
	return k
}

// resized records that k was added to t or removed from it, if t's length is no
// longer what it was before.
func (i *Interpreter) resized(t starlark.Sequence, k value, before int) {
	change := t.Len() - before
	if c := i.tallies[t]; c != nil {
		if *c.bucket(k) += change; change > 0 {
			i.noteTwin(c, k)
		}
	}
	if change > 0 {
		i.charge(entryUnits)
		if index := i.keyIndexes[t]; index != nil {
			i.indexKey(index, k)
		}
	}
}

const hashModulus = 1<<61 - 1 // as in Python, whose hashes of integers ours match

// fnv returns a non-negative hash of s: FNV-1a, with its bits mixed.
func fnv(s string) int64 {
	h := uint64(14695981039346656037)
	for n := range len(s) {
		h = (h ^ uint64(s[n])) * 1099511628211
	}
	return mix(h)
}

func mix(h uint64) int64 {
	h = (h ^ h>>32) * 0x9e3779b97f4a7c15
	return int64((h ^ h>>32) >> 1)
}

// hash computes hash(k) for a key that chargeKey has accepted.
func (i *Interpreter) hash(k value) int64 {
	switch k := k.(type) {
	case starlark.String:
		return fnv(string(k))
	case starlark.Tuple:
		h := int64(len(k))
		for _, element := range k {
			h = mix(uint64(h)*31 + uint64(i.hash(element)))
		}
		return h
	case *Instance:
		return k.hash
	case *Class:
		return fnv(k.name)
	case *frozenSet:
		return int64(k.hash)
	case *integerRange: // equal ranges may print differently
		h, _ := k.Hash()
		return int64(h)
	case starlark.Float:
		if f := float64(k); isFinite(f) && f == math.Trunc(f) {
			return i.hash(i.truncate(k))
		}
	case starlark.Int, starlark.Bool:
		i.charge(bigUnits)
		z := i.integer(k).BigInt()
		if h := z.Rem(z, big.NewInt(hashModulus)).Int64(); h != -1 {
			return h
		}
		return -2
	}
	return fnv(i.repr(k))
}
