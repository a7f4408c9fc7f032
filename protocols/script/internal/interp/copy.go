package interp

import (
	"slices"

	"go.starlark.net/starlark"
)

// A copier runs one call of copy.copy or copy.deepcopy.
type copier struct {
	i    *Interpreter
	deep bool
	done map[value]value // the copies of mutable values, so that aliases and cycles survive
	memo value           // the argument of __deepcopy__
}

func (c *copier) parts(parts []value, depth int) []value {
	c.i.charge(len(parts))
	out := slices.Clone(parts)
	for n, part := range out {
		if c.deep && part != nil {
			out[n] = c.copy(part, depth+1)
		}
	}
	return out
}

func (c *copier) copy(v value, depth int) value {
	i := c.i
	i.charge(1)
	i.checkDepth(depth)
	switch v.(type) {
	case *starlark.List, *starlark.Dict, *starlark.Set, Mutable:
		if other := c.done[v]; other != nil {
			return other
		}
		i.charge(entryUnits)
	}
	switch x := v.(type) {
	case starlark.NoneType, starlark.Bool, starlark.Int, starlark.Float, starlark.String, *integerRange, *slice,
		*starlark.Function, *builtin, *boundMethod, namedType, *hint, marker:
		return v
	case starlark.Tuple:
		if r, named := i.Reduce(x); named {
			return c.object(x, r, depth)
		}
		return starlark.Tuple(c.parts(x, depth))
	case *starlark.List:
		out := starlark.NewList(nil)
		c.done[v] = out
		i.extend(out, c.parts(i.elements(x), depth))
		return out
	case *starlark.Set:
		out := i.newSet(starlark.Tuple(c.parts(i.elements(x), depth)))
		c.done[v] = out
		return out
	case *starlark.Dict:
		out := i.newDict()
		c.done[v] = out
		for _, item := range i.items(x) {
			pair := c.parts(item, depth)
			i.put(out, pair[0], pair[1])
		}
		return out
	case *mapping: // fill would not charge for its keys
		out, d := i.emptyLike(x)
		c.done[v] = out
		i.update(d, c.copy(x.dict, depth))
		return out
	case *view:
	case Reducible:
		return c.object(x, x.Reduce(), depth)
	}
	i.abort("TypeError: cannot pickle '%s' object; only data can be copied", TypeName(v))
	return nil
}

func (c *copier) object(v value, r Reduction, depth int) value {
	i := c.i
	if r.Shape == shapeNamed || r.Shape == shapeMember || r.Shape == shapeMixedMember {
		return v
	}
	hook, args := "__copy__", []value(nil)
	if c.deep {
		hook, args = "__deepcopy__", []value{c.memo}
	}
	method, mutable := i.special(v, hook), is[Mutable](v)
	if method != nil {
		out := i.call(method, args...)
		if mutable {
			c.done[v] = out
		}
		return out
	}
	var empty Mutable
	if mutable {
		shell := r
		shell.Parts, shell.Extra = nil, nil
		empty = rebuilders[r.Kind](i, shell).(Mutable)
		c.done[v] = empty
	}
	r.Parts, r.Extra = c.parts(r.Parts, depth), c.parts([]value{r.Extra}, depth)[0]
	if !mutable {
		return rebuilders[r.Kind](i, r)
	}
	empty.fill(i, r)
	return empty
}

func init() {
	library("copy").define("copy x", func(i *Interpreter, a arguments) value {
		return (&copier{i: i, done: map[value]value{}}).copy(a[0], 0)
	})
	library("copy").define("deepcopy x memo?", func(i *Interpreter, a arguments) value {
		c := &copier{i: i, deep: true, memo: a[1]}
		if !given(c.memo) {
			c.memo = i.newDict()
		}
		// A __deepcopy__ passes the memo on to its own calls, which must share their copies.
		const key = starlark.String("$copies")
		memo, ok := c.memo.(*starlark.Dict)
		if !ok {
			i.typeError("the memo must be a dict, not '%s'", TypeName(c.memo))
		}
		shared, ok := i.get(memo, key).(*copies)
		if !ok {
			shared = &copies{done: map[value]value{}}
			i.put(memo, key, shared)
		}
		c.done = shared.done
		return c.copy(a[0], 0)
	})
}

// copies carries copier.done in a memo.
type copies struct {
	opaque
	done map[value]value
}
