package interp

import (
	"cmp"
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// addCounts adds or subtracts the counts in a dict, or the elements of any other iterable.
func (i *Interpreter) addCounts(op syntax.Token, m *mapping, source value) {
	add := func(key, n value) { i.put(m.dict, key, i.binary(op, i.mappingItem(m, key), n)) }
	if d, ok := asDict(Plain(source)); ok {
		if m.Len() == 0 && op == syntax.PLUS {
			i.update(m.dict, d)
			return
		}
		for _, item := range i.items(d) {
			add(item[0], item[1])
		}
	} else if given(source) {
		for _, key := range i.elements(source) {
			add(key, starlark.MakeInt(1))
		}
	}
}

// printByCount prints the entries of a Counter, the most common first, unless
// some count is not a number.
func (m *mapping) printByCount(p *printer, depth int) bool {
	p.charge(entryUnits * m.Len())
	items := m.dict.Items()
	if slices.ContainsFunc(items, func(item starlark.Tuple) bool { return !isNumber(item[1]) }) {
		return false
	}
	slices.SortStableFunc(items, func(a, b starlark.Tuple) int {
		x, _ := starlark.AsFloat(withoutBools(a[1]))
		y, _ := starlark.AsFloat(withoutBools(b[1]))
		return cmp.Compare(y, x)
	})
	separator := "{"
	for n := 0; n < len(items) && !p.full(); n++ {
		for _, part := range items[n] {
			p.write(separator)
			p.print(part, depth+1)
			separator = ": "
		}
		separator = ", "
	}
	p.write("}")
	return true
}

func (i *Interpreter) mostCommon(m *mapping) []value {
	count := i.call(i.member("operator", "itemgetter"), starlark.MakeInt(1))
	return i.sorted(&view{kind: itemsClass, of: m}, count, true)
}

func isCounterOperator(op syntax.Token) bool {
	return op == syntax.PLUS || op == syntax.MINUS || op == syntax.PIPE || op == syntax.AMP
}

// combineCounters runs m op= other, which keeps only positive counts.
func (i *Interpreter) combineCounters(op syntax.Token, m *mapping, other value) value {
	d, ok := asDict(Plain(other))
	switch {
	case !ok:
		i.typeError("unsupported operand type(s) for %s=: 'Counter' and '%s'", op, TypeName(other))
	case op == syntax.PIPE:
		for _, item := range i.items(d) {
			if i.ordered(syntax.GT, item[1], i.mappingItem(m, item[0]), 0) {
				i.put(m.dict, item[0], item[1])
			}
		}
	case op == syntax.AMP:
		for _, item := range i.items(m.dict) {
			if n := i.item(other, item[0]); i.ordered(syntax.LT, n, item[1], 0) {
				i.put(m.dict, item[0], n)
			}
		}
	default:
		i.addCounts(op, m, d)
	}
	for _, item := range i.items(m.dict) {
		if !i.ordered(syntax.GT, item[1], starlark.MakeInt(0), 0) {
			i.remove(m.dict, item[0])
		}
	}
	return m
}

// compareCounters evaluates ==, <, <=, > or >=, for which a missing count is 0.
func (i *Interpreter) compareCounters(op syntax.Token, x, y *mapping, depth int) bool {
	differ := false
	for _, key := range append(i.elements(x), i.elements(y)...) {
		if a, b := i.mappingItem(x, key), i.mappingItem(y, key); !i.equal(a, b, depth+1) {
			if differ = true; op == syntax.EQL || !i.ordered(op, a, b, depth+1) {
				return false
			}
		}
	}
	return differ || op != syntax.LT && op != syntax.GT
}

// The class Counter.
func init() {
	method := func(signature string, run func(i *Interpreter, m *mapping, a arguments) value) {
		counterClass.methods.define(signature, func(i *Interpreter, a arguments) value { return run(i, a[0].(*mapping), a) })
	}
	for name, op := range map[string]syntax.Token{"update": syntax.PLUS, "subtract": syntax.MINUS} {
		method(name+" self iterable? **counts", func(i *Interpreter, m *mapping, a arguments) value {
			i.addCounts(op, m, a[1])
			if starlark.Len(a[2]) > 0 {
				i.addCounts(op, m, i.update(i.newDict(), a[2]))
			}
			return starlark.None
		})
	}
	counterClass.construct("iterable? **counts", func(i *Interpreter, a arguments) value {
		m := &mapping{kind: counterClass, dict: i.newDict()}
		counterClass.methods["update"].run(i, arguments{m, a[0], a[1]})
		return m
	})
	method("total self", func(i *Interpreter, m *mapping, _ arguments) value {
		return functions["sum"].run(i, arguments{&view{kind: valuesClass, of: m}})
	})
	method("most_common self n?", func(i *Interpreter, m *mapping, a arguments) value {
		return i.firstOf(i.mostCommon(m), a[1])
	})
	method("elements self", func(i *Interpreter, m *mapping, _ arguments) value {
		items, left := i.iterate(&view{kind: itemsClass, of: m}), 0
		var key value
		return i.lazy("chain", func() value {
			for left <= 0 {
				item, ok := items.next().(starlark.Tuple)
				if !ok {
					return nil
				}
				key, left = item[0], i.size(item[1])
			}
			left--
			return key
		})
	})
}

// firstOf returns a list of the first n elements, or of all if n is not given.
func (i *Interpreter) firstOf(elements []value, n value) value {
	if given(n) {
		elements = elements[:max(0, min(i.size(n), len(elements)))]
	}
	return starlark.NewList(elements)
}
