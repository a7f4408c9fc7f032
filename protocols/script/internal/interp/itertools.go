package interp

import (
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// An endless is an iterator that can be stored in a field. For count, its parts
// are the next number and the step. For cycle, they are the elements so far, the
// index of the next one, and the source until it has ended.
type endless struct {
	opaque
	kind   *libraryClass
	parts  starlark.Tuple
	frozen bool
}

var (
	countClass = &libraryClass{module: "itertools", name: "count", methods: definitions{}}
	cycleClass = &libraryClass{module: "itertools", name: "cycle", methods: definitions{}}
)

func (e *endless) class() *libraryClass { return e.kind }
func (e *endless) Type() string         { return e.kind.name }

func (e *endless) Freeze() {
	if !e.frozen {
		e.frozen = true
		e.parts.Freeze()
	}
}

func (e *endless) print(p *printer, depth int) {
	switch {
	case e.kind == cycleClass:
		p.write("<itertools.cycle object>")
	case is[starlark.Int](e.parts[1]) && e.parts[1].String() == "1":
		p.container(e.parts[:1], "count(", ")", depth)
	default:
		p.container(e.parts, "count(", ")", depth)
	}
}

func (e *endless) Reduce() Reduction {
	return Reduction{Kind: e.Type(), Name: e.Type(), Shape: shapeCall, Parts: slices.Clone(e.parts)}
}

func (e *endless) fill(_ *Interpreter, r Reduction) { e.parts = r.Parts }

func (e *endless) step(i *Interpreter) (v value) {
	if i.charge(2); e.frozen {
		i.fail("this %s cannot advance: globals are constants, and an invariant may only read nodes; create it in __init__ and keep it in self", e.Type())
	}
	if e.kind == countClass {
		v, e.parts[0] = e.parts[0], i.binary(syntax.PLUS, e.parts[0], e.parts[1])
		return v
	}
	seen, index := e.parts[0].(*starlark.List), i.size(e.parts[1])
	if source, ok := e.parts[2].(starlark.Indexable); ok && index < source.Len() {
		i.extend(seen, []value{source.Index(index)})
	} else if e.parts[2] = starlark.None; seen.Len() == 0 {
		return nil
	}
	index %= seen.Len()
	e.parts[1] = starlark.MakeInt(index + 1)
	return seen.Index(index)
}

func (i *Interpreter) chain(iterables *iterator) value {
	current := i.iterate(starlark.Tuple(nil))
	return i.lazy("chain", func() value {
		for {
			if v := current.next(); v != nil {
				return v
			}
			next := iterables.next()
			if next == nil {
				return nil
			}
			current = i.iterate(next)
		}
	})
}

// natural returns an optional argument that must not be negative.
func (i *Interpreter) natural(v value, fallback int) int {
	if !given(v) {
		return fallback
	}
	n := i.size(v)
	if n < 0 {
		i.valueError("expected a non-negative integer, not %s", Repr(v, quotedMax))
	}
	return n
}

// The functions of itertools that return endless iterators, or follow other iterators.
func init() {
	m := library("itertools")
	for _, class := range []*libraryClass{countClass, cycleClass} {
		rebuilders[class.name] = func(*Interpreter, Reduction) value { return &endless{kind: class} }
	}
	countClass.construct("start? step?", func(i *Interpreter, a arguments) value {
		parts := starlark.Tuple{or(a[0], starlark.MakeInt(0)), or(a[1], starlark.MakeInt(1))}
		if !isNumber(parts[0]) || !isNumber(parts[1]) {
			i.typeError("a number is required")
		}
		return &endless{kind: countClass, parts: parts}
	})
	cycleClass.construct("iterable", func(i *Interpreter, a arguments) value {
		if !is[*starlark.List](a[0]) { // a list may still grow
			a[0] = starlark.Tuple(i.elements(a[0]))
		}
		return &endless{kind: cycleClass, parts: starlark.Tuple{starlark.NewList(nil), starlark.MakeInt(0), a[0]}}
	})
	m.define("repeat object times?", func(i *Interpreter, a arguments) value {
		left := i.size(or(a[1], starlark.MakeInt(1<<30)))
		return i.lazy("repeat", func() value {
			if left--; left < 0 {
				return nil
			}
			return a[0]
		})
	})
	chain := &libraryClass{module: m.name, name: "chain", statics: definitions{}}
	chain.construct("*iterables", func(i *Interpreter, a arguments) value { return i.chain(i.iterate(a[0])) })
	chain.statics.define("from_iterable iterables", func(i *Interpreter, a arguments) value { return i.chain(i.iterate(a[0])) })
	m.define("islice iterable start stop? step?", func(i *Interpreter, a arguments) value {
		if a[2] == nil {
			a[1], a[2] = nil, a[1]
		}
		it, taken := i.iterate(a[0]), 0
		next, stop, step := i.natural(a[1], 0), i.natural(a[2], 1<<30), i.natural(a[3], 1)
		if step == 0 {
			i.valueError("Step for islice() must be a positive integer or None.")
		}
		return i.lazy("islice", func() value {
			for ; taken < next; taken++ {
				if it.next() == nil {
					return nil
				}
			}
			if taken >= stop {
				return nil
			}
			taken, next = taken+1, min(next+step, stop)
			return it.next()
		})
	})
	// A filter decides whether an element is kept, and whether the iterator ends there.
	filter := func(signature, kind string, start func(i *Interpreter, a arguments) (source value, decide func(v value) (keep, end bool))) {
		m.define(kind+" "+signature, func(i *Interpreter, a arguments) value {
			source, decide := start(i, a)
			it := i.iterate(source)
			return i.lazy(kind, func() value {
				for v := it.next(); v != nil; v = it.next() {
					if keep, end := decide(v); end {
						break
					} else if keep {
						return v
					}
				}
				return nil
			})
		})
	}
	filter("predicate iterable", "takewhile", func(i *Interpreter, a arguments) (value, func(value) (bool, bool)) {
		return a[1], func(v value) (bool, bool) { return true, !truth(i.call(a[0], v)) }
	})
	filter("predicate iterable", "dropwhile", func(i *Interpreter, a arguments) (value, func(value) (bool, bool)) {
		started := false
		return a[1], func(v value) (bool, bool) { started = started || !truth(i.call(a[0], v)); return started, false }
	})
	filter("predicate iterable", "filterfalse", func(i *Interpreter, a arguments) (value, func(value) (bool, bool)) {
		return a[1], func(v value) (bool, bool) { return !truth(i.keyOf(a[0], v)), false }
	})
	filter("data selectors", "compress", func(i *Interpreter, a arguments) (value, func(value) (bool, bool)) {
		selectors := i.iterate(a[1])
		return a[0], func(value) (bool, bool) { selector := selectors.next(); return truth(selector), selector == nil }
	})
	m.define("starmap function iterable", func(i *Interpreter, a arguments) value {
		it := i.iterate(a[1])
		return i.lazy("starmap", func() value {
			if v := it.next(); v != nil {
				return i.call(a[0], i.elements(v)...)
			}
			return nil
		})
	})
	m.define("accumulate iterable func? initial?", func(i *Interpreter, a arguments) value {
		it := i.iterate(a[0])
		var total value
		return i.lazy("accumulate", func() value {
			if total == nil && given(a[2]) {
				total = a[2]
			} else if v := it.next(); v == nil || total == nil {
				total = v
			} else if given(a[1]) {
				total = i.call(a[1], total, v)
			} else {
				total = i.binary(syntax.PLUS, total, v)
			}
			return total
		})
	})
	m.define("pairwise iterable", func(i *Interpreter, a arguments) value {
		it := i.iterate(a[0])
		var previous value
		return i.lazy("pairwise", func() value {
			if i.charge(2); previous == nil {
				previous = it.next()
			}
			pair := starlark.Tuple{previous, it.next()}
			if previous = pair[1]; previous == nil {
				return nil
			}
			return pair
		})
	})
	m.define("zip_longest *iterables fillvalue?", func(i *Interpreter, a arguments) value {
		var iterators []*iterator
		for _, iterable := range a[0].(starlark.Tuple) {
			iterators = append(iterators, i.iterate(iterable))
		}
		return i.lazy("zip_longest", func() (result value) {
			i.charge(2 + len(iterators))
			row := make(starlark.Tuple, len(iterators))
			for n, it := range iterators {
				if row[n] = it.next(); row[n] != nil {
					result = row
				} else {
					row[n] = or(a[1], starlark.None)
				}
			}
			return result
		})
	})
	m.define("groupby iterable key?", func(i *Interpreter, a arguments) value { return i.groupBy(i.iterate(a[0]), a[1]) })
}

// groupBy shares its source with the latest group, as in Python.
func (i *Interpreter) groupBy(source *iterator, keyFunction value) value {
	var ahead, aheadKey, key value // ahead has been read and not yet returned
	peek := func() bool {
		if ahead == nil {
			if ahead = source.next(); ahead != nil {
				aheadKey = i.keyOf(keyFunction, ahead)
			}
		}
		return ahead != nil
	}
	groups := 0
	return i.lazy("groupby", func() value {
		for groups++; key != nil && peek() && i.equal(key, aheadKey, 1); {
			ahead = nil
		}
		if !peek() {
			return nil
		}
		group := groups
		key = aheadKey
		return starlark.Tuple{key, i.lazy("_grouper", func() (v value) {
			if group == groups && peek() && i.equal(key, aheadKey, 1) {
				v, ahead = ahead, nil
			}
			return v
		})}
	})
}

// odometer iterates in order over the tuples that have an element of each pool.
// first returns the lowest index from a given one that may follow the indexes
// before it, or one beyond the pool.
func (i *Interpreter) odometer(kind string, pools [][]value, first func(before []int, from int) int) value {
	indexes, started := make([]int, len(pools)), false
	return i.lazy(kind, func() value {
		at, from := 0, 0
		if started {
			if at = len(pools) - 1; at >= 0 {
				from = indexes[at] + 1
			}
		}
		for started = true; at < len(pools); {
			if i.charge(1); at < 0 {
				return nil
			}
			if indexes[at] = first(indexes[:at], from); indexes[at] < len(pools[at]) {
				at, from = at+1, 0
			} else if at--; at >= 0 {
				from = indexes[at] + 1
			}
		}
		i.charge(2 + len(pools))
		row := make(starlark.Tuple, len(pools))
		for n, index := range indexes {
			row[n] = pools[n][index]
		}
		return row
	})
}

func (i *Interpreter) repeatPools(pools [][]value, times int) [][]value {
	i.charge(product(2*len(pools), times))
	return slices.Repeat(pools, times)
}

// The combinatoric functions of itertools.
func init() {
	m := library("itertools")
	m.define("product *iterables repeat?", func(i *Interpreter, a arguments) value {
		var pools [][]value
		for _, iterable := range a[0].(starlark.Tuple) {
			pools = append(pools, i.elements(iterable))
		}
		return i.odometer("product", i.repeatPools(pools, i.natural(a[1], 1)), func(_ []int, from int) int { return from })
	})
	m.define("permutations iterable r?", func(i *Interpreter, a arguments) value {
		pool := i.elements(a[0])
		r := i.natural(a[1], len(pool))
		return i.odometer("permutations", i.repeatPools([][]value{pool}, r), func(before []int, from int) int {
			if r > len(pool) {
				return len(pool)
			}
			for i.charge(len(before) / 8); slices.Contains(before, from); from++ {
				i.charge(1 + len(before)/8)
			}
			return from
		})
	})
	for name, gap := range map[string]int{"combinations": 1, "combinations_with_replacement": 0} {
		m.define(name+" iterable r", func(i *Interpreter, a arguments) value {
			pool, r := i.elements(a[0]), i.natural(i.integer(a[1]), 0)
			return i.odometer(name, i.repeatPools([][]value{pool}, r), func(before []int, from int) int {
				if len(before) > 0 {
					from = max(from, before[len(before)-1]+gap)
				}
				if from+gap*(r-len(before)) > len(pool) { // too few elements are left
					return len(pool)
				}
				return from
			})
		})
	}
}
