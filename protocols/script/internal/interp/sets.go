package interp

import (
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// newSet returns a set of the elements of an iterable, which may be nil.
func (i *Interpreter) newSet(iterable value) *starlark.Set {
	i.charge(tableUnits)
	s := new(starlark.Set)
	if iterable != nil {
		i.combineInto(syntax.PIPE, s, iterable)
	}
	return s
}

func (i *Interpreter) asSet(iterable value) *starlark.Set {
	if s, ok := iterable.(*starlark.Set); ok {
		return s
	} else if f, ok := iterable.(*frozenSet); ok {
		return f.set
	}
	return i.newSet(iterable)
}

// sought returns the key for in, remove and discard, which take a set for a frozenset.
func (i *Interpreter) sought(k value) value {
	if is[*starlark.Set](k) {
		return i.freezeSet(i.newSet(k))
	}
	return k
}

func (i *Interpreter) has(s *starlark.Set, k value) bool {
	found, err := s.Has(i.key(s, k))
	i.check(err)
	return found
}

func (i *Interpreter) add(s *starlark.Set, k value) {
	k, before := i.key(s, k), s.Len()
	i.changed(s.Insert(k))
	i.resized(s, k, before)
}

func (i *Interpreter) discard(s *starlark.Set, k value) (found bool) {
	k, before := i.key(s, k), s.Len()
	found, err := s.Delete(k)
	i.removals++
	i.changed(err)
	i.resized(s, k, before)
	return found
}

func (i *Interpreter) isSubset(a, b *starlark.Set) bool {
	return a.Len() <= b.Len() && !slices.ContainsFunc(i.elements(a), func(k value) bool { return !i.has(b, k) })
}

func isSetOperator(op syntax.Token) bool {
	return op == syntax.PIPE || op == syntax.AMP || op == syntax.MINUS || op == syntax.CIRCUMFLEX
}

// combine returns a op b as a new set.
func (i *Interpreter) combine(op syntax.Token, a, b *starlark.Set) *starlark.Set {
	if op == syntax.PIPE || op == syntax.CIRCUMFLEX {
		out := i.newSet(a)
		i.combineInto(op, out, b)
		return out
	}
	out := i.newSet(nil)
	for _, k := range i.elements(a) {
		if i.has(b, k) == (op == syntax.AMP) {
			i.add(out, k)
		}
	}
	return out
}

// combineInto runs s op= other, for any iterable.
func (i *Interpreter) combineInto(op syntax.Token, s *starlark.Set, other value) {
	switch op {
	case syntax.PIPE:
		for _, k := range i.each(other) {
			i.add(s, k)
		}
	case syntax.MINUS:
		for _, k := range i.each(other) {
			i.discard(s, k)
		}
	case syntax.AMP:
		i.combineInto(syntax.MINUS, s, i.combine(syntax.MINUS, s, i.asSet(other)))
	case syntax.CIRCUMFLEX:
		for _, k := range i.elements(i.asSet(other)) {
			if !i.discard(s, k) {
				i.add(s, k)
			}
		}
	}
}

// The methods of sets.
func init() {
	method := func(signature string, run func(i *Interpreter, s *starlark.Set, x value) value) {
		setMethods.define(signature, func(i *Interpreter, a arguments) value {
			return or(run(i, a[0].(*starlark.Set), a[1]), starlark.None)
		})
	}
	method("add self element", func(i *Interpreter, s *starlark.Set, k value) value { i.add(s, k); return nil })
	method("discard self element", func(i *Interpreter, s *starlark.Set, k value) value { i.discard(s, i.sought(k)); return nil })
	method("remove self element", func(i *Interpreter, s *starlark.Set, k value) value {
		if !i.discard(s, i.sought(k)) {
			i.keyError(k)
		}
		return nil
	})
	method("pop self", func(i *Interpreter, s *starlark.Set, _ value) (first value) {
		for first = range s.Elements() {
			break
		}
		if first == nil {
			i.keyError(starlark.String("pop from an empty set"))
		}
		i.discard(s, first)
		return first
	})
	method("clear self", func(i *Interpreter, s *starlark.Set, _ value) value { i.combineInto(syntax.MINUS, s, s); return nil })
	method("copy self", func(i *Interpreter, s *starlark.Set, _ value) value { return i.newSet(s) })
	method("issubset self other", func(i *Interpreter, s *starlark.Set, other value) value {
		return starlark.Bool(i.isSubset(s, i.asSet(other)))
	})
	method("issuperset self other", func(i *Interpreter, s *starlark.Set, other value) value {
		return starlark.Bool(i.isSubset(i.asSet(other), s))
	})
	method("isdisjoint self other", func(i *Interpreter, s *starlark.Set, other value) value {
		return starlark.Bool(!slices.ContainsFunc(i.elements(other), func(k value) bool { return i.has(s, k) }))
	})
	for _, m := range []struct {
		name, inPlace string
		op            syntax.Token
	}{
		{"union", "update", syntax.PIPE},
		{"intersection", "intersection_update", syntax.AMP},
		{"difference", "difference_update", syntax.MINUS},
		{"symmetric_difference", "symmetric_difference_update", syntax.CIRCUMFLEX},
	} {
		apply := func(i *Interpreter, s *starlark.Set, others value) value {
			for _, other := range others.(starlark.Tuple) {
				i.combineInto(m.op, s, other)
			}
			return s
		}
		method(m.name+" self *others", func(i *Interpreter, s *starlark.Set, others value) value {
			return apply(i, i.newSet(s), others)
		})
		method(m.inPlace+" self *others", func(i *Interpreter, s *starlark.Set, others value) value {
			apply(i, s, others)
			return nil
		})
	}
}
