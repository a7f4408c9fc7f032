package interp

import (
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// A mapping is a defaultdict, a Counter or an OrderedDict.
type mapping struct {
	opaque
	kind    *libraryClass
	dict    *starlark.Dict
	factory value // of a defaultdict; nil if it has none
	moves   int   // calls of move_to_end
	frozen  bool
}

var (
	defaultDictClass = &libraryClass{module: "collections", name: "defaultdict", methods: definitions{}}
	counterClass     = &libraryClass{module: "collections", name: "Counter", methods: definitions{}}
	orderedDictClass = &libraryClass{module: "collections", name: "OrderedDict", methods: definitions{}}
)

// asDict returns the entries of a dict or of one of its subclasses.
func asDict(v value) (*starlark.Dict, bool) {
	if m, ok := v.(*mapping); ok {
		return m.dict, true
	}
	d, ok := v.(*starlark.Dict)
	return d, ok
}

func isDict(v value) bool {
	_, ok := asDict(v)
	return ok
}

func (m *mapping) class() *libraryClass       { return m.kind }
func (m *mapping) Type() string               { return m.kind.name }
func (m *mapping) Len() int                   { return m.dict.Len() }
func (m *mapping) Truth() starlark.Bool       { return m.dict.Truth() }
func (m *mapping) Iterate() starlark.Iterator { return m.dict.Iterate() }
func (m *mapping) Hash() (uint32, error)      { return 0, errUnhashable }

func (m *mapping) moved() int {
	if m == nil {
		return 0
	}
	return m.moves
}

func (m *mapping) Freeze() {
	if !m.frozen {
		m.frozen = true
		m.dict.Freeze()
		or(m.factory, starlark.None).Freeze()
	}
}

func (m *mapping) attribute(_ *Interpreter, name string) value {
	if name == "default_factory" && m.kind == defaultDictClass {
		return or(m.factory, starlark.None)
	}
	return nil
}

func (m *mapping) print(p *printer, depth int) {
	p.write(m.Type() + "(")
	defer p.write(")")
	switch {
	case m.kind == defaultDictClass:
		p.print(or(m.factory, starlark.None), depth+1)
		p.write(", ")
	case m.Len() == 0:
		return
	case m.kind == orderedDictClass:
		p.container(&view{kind: itemsClass, of: m}, "[", "]", depth)
		return
	case m.kind == counterClass && m.printByCount(p, depth):
		return
	}
	p.container(m.dict, "{", "}", depth)
}

func (m *mapping) Reduce() Reduction {
	r := Reduction{Kind: m.Type(), Name: m.Type(), Shape: shapeMapping, Parts: make([]value, 0, 2*m.Len()), Extra: m.factory}
	for key, v := range m.dict.Entries() {
		r.Parts = append(r.Parts, key, v)
	}
	return r
}

func (m *mapping) fill(i *Interpreter, r Reduction) {
	for n := 0; n < len(r.Parts); n += 2 {
		i.check(m.dict.SetKey(r.Parts[n], r.Parts[n+1]))
	}
	if given(r.Extra) {
		m.factory = r.Extra
	}
}

// emptyLike returns an empty dict of the same class as model.
func (i *Interpreter) emptyLike(model value) (value, *starlark.Dict) {
	d := i.newDict()
	if m, ok := model.(*mapping); ok {
		return &mapping{kind: m.kind, dict: d, factory: m.factory}, d
	}
	return d, d
}

// mappingItem evaluates m[key].
func (i *Interpreter) mappingItem(m *mapping, key value) value {
	v := i.get(m.dict, key)
	switch {
	case v != nil:
	case m.kind == counterClass:
		v = starlark.MakeInt(0)
	case m.factory == nil:
		i.keyError(key)
	case m.frozen: // reading must work, and a change to the default must not be lost silently
		v = i.call(m.factory)
		i.check(i.measure("", v, map[value]bool{}))
		v.Freeze()
	default:
		v = i.call(m.factory)
		i.put(m.dict, key, v)
	}
	return v
}

func isA(v value, class *libraryClass) bool {
	x, ok := v.(native)
	return ok && x.class() == class
}

func (i *Interpreter) equalMappings(x, y value, depth int) bool {
	a, _ := asDict(x)
	b, _ := asDict(y)
	switch {
	case a == b:
		return true
	case isA(x, counterClass) && isA(y, counterClass):
		return i.compareCounters(syntax.EQL, x.(*mapping), y.(*mapping), depth)
	case isA(x, orderedDictClass) && isA(y, orderedDictClass):
		return i.equalDicts(a, b, depth) && i.equal(starlark.Tuple(i.elements(a)), starlark.Tuple(i.elements(b)), depth)
	}
	return i.equalDicts(a, b, depth)
}

// combineMappings evaluates an operator on two dicts of which one is a mapping. It
// returns nil if Python has no such operation.
func (i *Interpreter) combineMappings(op syntax.Token, x, y value) value {
	if isA(x, counterClass) && isA(y, counterClass) {
		if !isCounterOperator(op) {
			return nil
		}
		out, d := i.emptyLike(x)
		i.update(d, x)
		return i.combineCounters(op, out.(*mapping), y)
	}
	if op != syntax.PIPE {
		return nil
	}
	var model value
	for _, operand := range []value{y, x} {
		if is[*mapping](operand) && !isA(operand, counterClass) {
			model = operand
		}
	}
	out, d := i.emptyLike(model)
	i.update(i.update(d, x), y)
	return out
}

func init() {
	for _, class := range []*libraryClass{defaultDictClass, counterClass, orderedDictClass} {
		rebuilders[class.name] = func(*Interpreter, Reduction) value { return &mapping{kind: class, dict: new(starlark.Dict)} }
	}
	defaultDictClass.construct("factory? iterable? **items", func(i *Interpreter, a arguments) value {
		m := &mapping{kind: defaultDictClass, dict: i.update(i.update(i.newDict(), a[1]), a[2])}
		if given(a[0]) {
			if m.factory = a[0]; !isCallable(a[0]) {
				i.typeError("first argument must be callable or None")
			}
		}
		return m
	})
	orderedDictClass.construct("iterable? **items", func(i *Interpreter, a arguments) value {
		return &mapping{kind: orderedDictClass, dict: i.update(i.update(i.newDict(), a[0]), a[1])}
	})
	orderedDictClass.statics = definitions{}
	orderedDictClass.statics.define("fromkeys iterable value?", func(i *Interpreter, a arguments) value {
		d := dictMethods["fromkeys"].run(i, arguments{nil, a[0], a[1]})
		return &mapping{kind: orderedDictClass, dict: d.(*starlark.Dict)}
	})
	orderedDictClass.methods.define("popitem self last?", func(i *Interpreter, a arguments) value {
		d := a[0].(*mapping).dict
		var first value
		for first = range d.Entries() {
			break
		}
		if first == nil {
			i.keyError(starlark.String("dictionary is empty"))
		} else if truth(or(a[1], starlark.True)) {
			return dictMethods["popitem"].run(i, a)
		}
		return starlark.Tuple{first, i.remove(d, first)}
	})
	orderedDictClass.methods.define("move_to_end self key last?", func(i *Interpreter, a arguments) value {
		m := a[0].(*mapping)
		key := i.key(m.dict, a[1])
		v := i.remove(m.dict, key)
		if m.moves++; v == nil {
			i.keyError(key)
		}
		var others []starlark.Tuple
		if !truth(or(a[2], starlark.True)) {
			others = i.items(m.dict)
		}
		i.put(m.dict, key, v)
		for _, item := range others {
			i.put(m.dict, item[0], i.remove(m.dict, item[0]))
		}
		return starlark.None
	})
}
