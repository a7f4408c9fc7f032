package interp

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// A frozenSet is a frozenset.
type frozenSet struct {
	opaque
	set    *starlark.Set
	normal *starlark.Set // its elements with 1 for True and 0 for False, to compare without an interpreter
	hash   uint32        // the same in every process
	loose  bool          // one of its elements is a loose key
	units  int           // the cost of looking up all its elements
}

var frozenSetClass = &libraryClass{name: "frozenset", methods: definitions{}}

func (f *frozenSet) class() *libraryClass       { return frozenSetClass }
func (f *frozenSet) Type() string               { return "frozenset" }
func (f *frozenSet) Len() int                   { return f.set.Len() }
func (f *frozenSet) Truth() starlark.Bool       { return f.set.Truth() }
func (f *frozenSet) Iterate() starlark.Iterator { return f.set.Iterate() }
func (f *frozenSet) Freeze()                    { f.set.Freeze() }
func (f *frozenSet) Hash() (uint32, error)      { return f.hash, nil }

// CompareSameType is how Starlark's tables compare keys, so op is == or !=.
func (f *frozenSet) CompareSameType(op syntax.Token, y value, _ int) (bool, error) {
	g, equal := y.(*frozenSet)
	equal = equal && f.Len() == g.Len()
	for k := range f.normal.Elements() {
		if !equal {
			break
		}
		equal, _ = g.normal.Has(k)
	}
	return equal == (op == syntax.EQL), nil
}

func (f *frozenSet) print(p *printer, depth int) {
	if p.write("frozenset("); f.Len() > 0 {
		p.container(f.set, "{", "}", depth)
	}
	p.write(")")
}

func (f *frozenSet) Reduce() Reduction {
	return Reduction{Kind: "frozenset", Name: "frozenset", Shape: shapeFrozenSet, Parts: slices.Collect(f.set.Elements())}
}

// freezeSet makes a frozenset of a set that nothing else refers to.
func (i *Interpreter) freezeSet(s *starlark.Set) *frozenSet {
	f, elements := &frozenSet{set: s, normal: s}, i.elements(s)
	if slices.ContainsFunc(elements, holdsBool) {
		for n, k := range elements {
			elements[n] = withoutBools(k)
		}
		f.normal = i.newSet(starlark.Tuple(elements))
	}
	before := i.spent
	for _, k := range elements {
		i.key(f.normal, k)
	}
	f.units = int(i.spent - before)
	for _, k := range elements {
		f.hash, f.loose = f.hash+uint32(mix(uint64(i.hash(k)))), f.loose || isLoose(k)
	}
	return f
}

// combineSets evaluates |, &, - or ^ where an operand is a frozenset or a view.
// It returns nil if Python has no such operation.
func (i *Interpreter) combineSets(op syntax.Token, x, y value) value {
	withView := isSetLike(x) && is[*view](x) && isIterable(y) || isSetLike(y) && is[*view](y) && isIterable(x)
	if !isSetOperator(op) || !withView && !(isSetLike(x) && isSetLike(y)) {
		return nil
	}
	s := i.combine(op, i.asSet(x), i.asSet(y))
	if is[*frozenSet](x) && !withView {
		return i.freezeSet(s)
	}
	return s
}

func init() {
	functions.define("frozenset iterable?", func(i *Interpreter, a arguments) value { return i.freezeSet(i.newSet(a[0])) })
	types["frozenset"] = frozenSetClass.methods
	rebuilders["frozenset"] = func(i *Interpreter, r Reduction) value { return i.freezeSet(i.newSet(starlark.Tuple(r.Parts))) }
	for _, signature := range []string{
		"copy self", "issubset self other", "issuperset self other", "isdisjoint self other",
		"union self *others", "intersection self *others", "difference self *others", "symmetric_difference self *others",
	} {
		name, _, _ := strings.Cut(signature, " ")
		frozenSetClass.methods.define(signature, func(i *Interpreter, a arguments) value {
			a[0] = a[0].(*frozenSet).set
			result := setMethods[name].run(i, a)
			if s, ok := result.(*starlark.Set); ok {
				return i.freezeSet(s)
			}
			return result
		})
	}
}
