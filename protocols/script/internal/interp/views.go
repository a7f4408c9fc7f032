package interp

import (
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// A view is the result of keys(), values() or items(). It follows its dict.
type view struct {
	opaque
	kind *libraryClass
	of   value // a dict or a *mapping
}

var (
	keysClass   = &libraryClass{name: "dict_keys", methods: definitions{}}
	valuesClass = &libraryClass{name: "dict_values", methods: definitions{}}
	itemsClass  = &libraryClass{name: "dict_items", methods: definitions{}}
)

func (v *view) class() *libraryClass  { return v.kind }
func (v *view) dict() *starlark.Dict  { d, _ := asDict(v.of); return d }
func (v *view) Type() string          { return v.kind.name }
func (v *view) Len() int              { return v.dict().Len() }
func (v *view) Truth() starlark.Bool  { return v.Len() > 0 }
func (v *view) Freeze()               { v.of.Freeze() }
func (v *view) Hash() (uint32, error) { return 0, errUnhashable }

func (v *view) Iterate() starlark.Iterator { return v.snapshot().Iterate() }

func (v *view) element(key, x value) value {
	switch v.kind {
	case keysClass:
		return key
	case valuesClass:
		return x
	}
	return starlark.Tuple{key, x}
}

func (v *view) snapshot() starlark.Tuple {
	out := make(starlark.Tuple, 0, v.Len())
	for key, x := range v.dict().Entries() {
		out = append(out, v.element(key, x))
	}
	return out
}

func (v *view) print(p *printer, depth int) {
	p.write(v.Type())
	p.container(v, "([", "])", depth)
}

func (v *view) Reduce() Reduction {
	return Reduction{Kind: "view", Name: v.Type(), Shape: shapeSequence, Parts: v.snapshot(), Extra: v.of}
}

func (v *view) fill(_ *Interpreter, r Reduction) { v.of = r.Extra }

// A View is the result of d.keys(), d.values() or d.items().
type View interface {
	// Snapshot returns its elements, which stand for it when it leaves a node.
	Snapshot() *starlark.List
}

func (v *view) Snapshot() *starlark.List { return starlark.NewList(v.snapshot()) }

// A viewCursor iterates over a copy of a dict's entries, and looks one up again
// only if some dict has changed in a way that could affect it.
type viewCursor struct {
	iterator
	view                    view
	entries                 [][2]value
	removals, writes, moves int // when the copy was made
}

func (i *Interpreter) iterateView(v view, reverse bool) *iterator {
	d := v.dict()
	i.charge(iteratorUnits + d.Len())
	ordered, _ := v.of.(*mapping)
	c := &viewCursor{view: v, entries: make([][2]value, 0, d.Len()), removals: i.removals, writes: i.writes, moves: ordered.moved()}
	d.Entries()(func(key, x value) bool {
		c.entries = append(c.entries, [2]value{key, x})
		return true
	})
	if reverse {
		slices.Reverse(c.entries)
	}
	c.iterator = iterator{i: i, kind: "iterator", advance: c.step}
	return &c.iterator
}

func (c *viewCursor) step() value {
	i, v, d := c.i, &c.view, c.view.dict()
	if ordered, _ := v.of.(*mapping); ordered.moved() != c.moves && c.index < len(c.entries) {
		i.fail("RuntimeError: OrderedDict mutated during iteration; loop over a copy made with list()")
	} else if d.Len() != len(c.entries) {
		i.fail("RuntimeError: dictionary changed size during iteration; loop over a copy made with list()")
	} else if c.index == len(c.entries) {
		return nil
	}
	key, x := c.entries[c.index][0], c.entries[c.index][1]
	if c.index++; i.removals != c.removals || i.writes != c.writes && v.kind != keysClass {
		if x = i.get(d, key); x == nil {
			i.fail("RuntimeError: dictionary keys changed during iteration; loop over a copy made with list()")
		}
	}
	if v.kind == itemsClass {
		i.charge(2)
	}
	return v.element(key, x)
}

func (i *Interpreter) viewContains(v *view, x value) bool {
	switch v.kind {
	case keysClass:
		return i.get(v.dict(), x) != nil
	case itemsClass:
		if !i.isInstance(x, i.predeclaredType("tuple"), 0) || starlark.Len(x) != 2 {
			return false
		}
		pair := i.elements(x)
		found := i.get(v.dict(), pair[0])
		return found != nil && i.equal(found, pair[1], 1)
	}
	return slices.ContainsFunc(i.elements(v), func(element value) bool { return i.equal(element, x, 1) })
}

// isSetLike reports whether v is a set, a frozenset, or a view of keys or items.
func isSetLike(v value) bool {
	switch v := v.(type) {
	case *starlark.Set, *frozenSet:
		return true
	case *view:
		return v.kind != valuesClass
	}
	return false
}

// compareSets evaluates ==, <, <=, > or >= for two values that are like sets. It
// hashes no values of a dict, which need not be hashable.
func (i *Interpreter) compareSets(op syntax.Token, x, y value) bool {
	difference := starlark.Len(x) - starlark.Len(y)
	if op == syntax.EQL && difference != 0 || op != syntax.EQL && !holds(op, difference) {
		return false
	}
	if op == syntax.GT || op == syntax.GE {
		x, y = y, x
	}
	return !slices.ContainsFunc(i.elements(x), func(k value) bool { return !i.contains(y, k) })
}

func init() {
	kinds := map[string]*libraryClass{}
	for name, kind := range map[string]*libraryClass{"keys": keysClass, "values": valuesClass, "items": itemsClass} {
		kinds[kind.name] = kind
		dictMethods.define(name+" self", func(_ *Interpreter, a arguments) value { return &view{kind: kind, of: a[0]} })
		if kind != valuesClass {
			kind.methods.define("isdisjoint self other", func(i *Interpreter, a arguments) value {
				return starlark.Bool(!slices.ContainsFunc(i.elements(a[1]), func(k value) bool { return i.contains(a[0], k) }))
			})
		}
	}
	rebuilders["view"] = func(_ *Interpreter, r Reduction) value { return &view{kind: kinds[r.Name], of: new(starlark.Dict)} }
}
