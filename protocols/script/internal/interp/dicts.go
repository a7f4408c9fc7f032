package interp

import "go.starlark.net/starlark"

func (i *Interpreter) newDict() *starlark.Dict {
	i.charge(tableUnits)
	return new(starlark.Dict)
}

// get returns d[k], or nil if k is missing.
func (i *Interpreter) get(d *starlark.Dict, k value) value {
	v, found, err := d.Get(i.key(d, k))
	if i.check(err); !found {
		return nil
	}
	return v
}

func (i *Interpreter) put(d *starlark.Dict, k, v value) {
	k, before := i.key(d, k), d.Len()
	i.changed(d.SetKey(k, v))
	i.writes++
	i.resized(d, k, before)
}

// remove deletes d[k] and returns it, or nil if k is missing.
func (i *Interpreter) remove(d *starlark.Dict, k value) value {
	k, before := i.key(d, k), d.Len()
	v, found, err := d.Delete(k)
	if i.changed(err); !found {
		return nil
	}
	i.removals++
	i.resized(d, k, before)
	return v
}

func (i *Interpreter) items(d *starlark.Dict) []starlark.Tuple {
	i.charge(4 * d.Len())
	return d.Items()
}

// update adds the items of a dict or of an iterable of pairs to d, and returns d.
func (i *Interpreter) update(d *starlark.Dict, source value) *starlark.Dict {
	switch source := source.(type) {
	case nil:
	case *Instance:
		if isDict(source.plain) {
			return i.update(d, source.plain)
		}
		i.update(d, i.pairsOf(source))
	case *mapping:
		i.update(d, source.dict)
	case *starlark.Dict:
		for _, item := range i.items(source) {
			i.put(d, item[0], item[1])
		}
	default:
		for n, element := range i.each(source) {
			pair, ok := element.(starlark.Tuple)
			if !ok {
				pair = i.elements(element)
			}
			if len(pair) != 2 {
				i.valueError("dictionary update sequence element #%d has length %d; 2 is required", n, len(pair))
			}
			i.put(d, pair[0], pair[1])
		}
	}
	return d
}

// The methods of dicts, other than those that return views.
func init() {
	method := func(signature string, run func(i *Interpreter, d *starlark.Dict, a arguments) value) {
		dictMethods.define(signature, func(i *Interpreter, a arguments) value {
			d, _ := asDict(a[0])
			return run(i, d, a)
		})
	}
	method("get self key default?", func(i *Interpreter, d *starlark.Dict, a arguments) value {
		return or(i.get(d, a[1]), or(a[2], starlark.None))
	})
	method("setdefault self key default?", func(i *Interpreter, d *starlark.Dict, a arguments) value {
		v := i.get(d, a[1])
		if v == nil {
			v = or(a[2], starlark.None)
			i.put(d, a[1], v)
		}
		return v
	})
	method("pop self key default?", func(i *Interpreter, d *starlark.Dict, a arguments) value {
		v := or(i.remove(d, a[1]), a[2])
		if v == nil {
			i.keyError(a[1])
		}
		return v
	})
	method("popitem self", func(i *Interpreter, d *starlark.Dict, a arguments) value {
		keys := i.elements(d)
		if len(keys) == 0 {
			i.keyError(starlark.String("popitem(): dictionary is empty"))
		}
		last := keys[len(keys)-1]
		return starlark.Tuple{last, i.remove(d, last)}
	})
	method("update self other? **items", func(i *Interpreter, d *starlark.Dict, a arguments) value {
		i.update(i.update(d, a[1]), a[2])
		return starlark.None
	})
	method("copy self", func(i *Interpreter, d *starlark.Dict, a arguments) value {
		out, entries := i.emptyLike(a[0])
		i.update(entries, d)
		return out
	})
	method("clear self", func(i *Interpreter, d *starlark.Dict, a arguments) value {
		// Starlark's Clear would take time in proportion to the largest size d ever had.
		for _, k := range i.elements(d) {
			i.remove(d, k)
		}
		return starlark.None
	})
	dictMethods.define("fromkeys self iterable value?", func(i *Interpreter, a arguments) value {
		d := i.newDict()
		for _, k := range i.elements(a[1]) {
			i.put(d, k, or(a[2], starlark.None))
		}
		return d
	})
}
