package interp

import (
	"cmp"
	"math"
	"math/big"
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// unordered is the result of comparing a NaN.
const unordered = 2

// compareNumbers returns -1, 0, 1 or unordered, if both values are numbers.
func (i *Interpreter) compareNumbers(x, y value) (result int, ok bool) {
	a, xIsInt := asInt(x)
	b, yIsInt := asInt(y)
	if xIsInt && yIsInt {
		p, pFits := a.Int64()
		q, qFits := b.Int64()
		if pFits && qFits {
			return cmp.Compare(p, q), true
		}
		result, _ = a.Cmp(b, 1)
		return result, true
	}
	f, xIsFloat := x.(starlark.Float)
	g, yIsFloat := y.(starlark.Float)
	switch {
	case !xIsInt && !xIsFloat, !yIsInt && !yIsFloat:
		return 0, false
	case math.IsNaN(float64(f)), math.IsNaN(float64(g)):
		return unordered, true
	case xIsInt:
		return i.compareMixed(a, float64(g)), true
	case yIsInt:
		return -i.compareMixed(b, float64(f)), true
	}
	return cmp.Compare(f, g), true
}

func (i *Interpreter) compareMixed(n starlark.Int, f float64) int {
	if isExactFloat(n) {
		return cmp.Compare(float64(n.Float()), f)
	}
	i.charge(bigUnits)
	return new(big.Float).SetInt(n.BigInt()).Cmp(big.NewFloat(f))
}

func isNaN(v value) bool {
	f, ok := v.(starlark.Float)
	return ok && f != f
}

// compare evaluates x op y for any of the six comparisons. A special method may return any value.
func (i *Interpreter) compare(op syntax.Token, x, y value) value {
	switch op {
	case syntax.EQL:
		i.charge(1)
		if result := i.objectCompare(op, x, y, 0); result != nil {
			return result
		}
		return starlark.Bool(i.equalByDefault(x, y, 0))
	case syntax.NEQ:
		if result := i.objectCompare(op, x, y, 0); result != nil {
			return result
		}
		return starlark.Bool(!i.equal(x, y, 0))
	}
	return i.order(op, x, y, 0)
}

// equal reports whether x == y. At a depth above 0 they are elements of containers, and
// a value then equals itself even if it is NaN.
func (i *Interpreter) equal(x, y value, depth int) bool {
	i.charge(1)
	i.checkDepth(depth)
	if result := i.objectCompare(syntax.EQL, x, y, depth); result != nil {
		return truth(result)
	}
	return i.equalByDefault(x, y, depth)
}

// equalByDefault is equal where no special method applies.
func (i *Interpreter) equalByDefault(x, y value, depth int) bool {
	switch x := x.(type) {
	case starlark.String:
		y, ok := y.(starlark.String)
		if !ok || len(x) != len(y) {
			return false
		}
		i.chargeScan(len(x))
		return x == y
	case starlark.Int, starlark.Bool, starlark.Float:
		c, ok := i.compareNumbers(x, y)
		return ok && (c == 0 || c == unordered && depth > 0 && isNaN(x) && isNaN(y))
	case starlark.Tuple:
		return is[starlark.Tuple](y) && i.equalSequences(x, y.(starlark.Indexable), depth)
	case *starlark.List:
		y, ok := y.(*starlark.List)
		return ok && (x == y || i.equalSequences(x, y, depth))
	case *integerRange:
		y, ok := y.(*integerRange)
		return ok && i.equalSequences(x, y, depth)
	case *starlark.Set:
		if y, ok := y.(*starlark.Set); ok {
			return x.Len() == y.Len() && i.isSubset(x, y)
		}
	case *starlark.Dict:
		if y, ok := y.(*starlark.Dict); ok {
			return x == y || i.equalDicts(x, y, depth)
		}
	case *Instance:
		return x == y
	case *boundMethod:
		y, ok := y.(*boundMethod)
		return ok && i.equal(x.fn, y.fn, depth+1) && i.equal(x.self, y.self, depth+1)
	}
	if equal, ok := i.compareNatives(syntax.EQL, x, y, depth); ok {
		return equal
	}
	equal, err := starlark.Equal(x, y)
	i.check(err)
	return equal
}

func (i *Interpreter) equalSequences(x, y starlark.Indexable, depth int) bool {
	return x.Len() == y.Len() && i.commonPrefix(x, y, depth) == x.Len()
}

func (i *Interpreter) commonPrefix(x, y starlark.Indexable, depth int) (n int) {
	for n < x.Len() && n < y.Len() && i.equal(x.Index(n), y.Index(n), depth+1) {
		n++
	}
	return n
}

func (i *Interpreter) equalDicts(x, y *starlark.Dict, depth int) bool {
	if x.Len() != y.Len() {
		return false
	}
	for key, v := range x.Entries() {
		if w := i.get(y, key); w == nil || !i.equal(v, w, depth+1) {
			return false
		}
	}
	return true
}

// ordered reports whether x op y holds, for <, <=, > and >=.
func (i *Interpreter) ordered(op syntax.Token, x, y value, depth int) bool {
	return truth(i.order(op, x, y, depth))
}

// order evaluates x op y for <, <=, > and >=.
func (i *Interpreter) order(op syntax.Token, x, y value, depth int) value {
	i.charge(1)
	i.checkDepth(depth)
	if result := i.objectCompare(op, x, y, depth); result != nil {
		return result
	}
	if c, ok := i.compareNumbers(x, y); ok {
		return starlark.Bool(c != unordered && holds(op, c))
	}
	switch a := x.(type) {
	case starlark.String:
		if b, ok := y.(starlark.String); ok {
			i.chargeScan(min(len(a), len(b)))
			return starlark.Bool(holds(op, strings.Compare(string(a), string(b))))
		}
	case starlark.Tuple, *starlark.List:
		if b, ok := y.(starlark.Indexable); ok && x.Type() == y.Type() {
			a := x.(starlark.Indexable)
			if n := i.commonPrefix(a, b, depth); n < a.Len() && n < b.Len() {
				return i.order(op, a.Index(n), b.Index(n), depth+1)
			}
			return starlark.Bool(holds(op, cmp.Compare(a.Len(), b.Len())))
		}
	case *starlark.Set:
		if b, ok := y.(*starlark.Set); ok {
			fits := holds(op, cmp.Compare(a.Len(), b.Len()))
			if op == syntax.GT || op == syntax.GE {
				a, b = b, a
			}
			return starlark.Bool(fits && i.isSubset(a, b))
		}
	}
	if result, ok := i.compareNatives(op, x, y, depth); ok {
		return starlark.Bool(result)
	}
	i.typeError("'%s' not supported between instances of '%s' and '%s'", op, TypeName(x), TypeName(y))
	return nil
}

func holds(op syntax.Token, c int) bool {
	switch op {
	case syntax.LT:
		return c < 0
	case syntax.LE:
		return c <= 0
	case syntax.GT:
		return c > 0
	}
	return c >= 0
}

// identical evaluates x is y. Immutable values have no identity that would
// survive the encoding of a node's state, so equal ones count as one object, which
// Python permits.
func (i *Interpreter) identical(x, y value) bool {
	return i.identicalAt(x, y, 0)
}

func (i *Interpreter) identicalAt(x, y value, depth int) bool {
	switch a := x.(type) {
	case *starlark.List, *starlark.Dict, *starlark.Set, Mutable, Object:
		return x == y
	case starlark.Float:
		b, ok := y.(starlark.Float)
		return ok && (a == b && math.Signbit(float64(a)) == math.Signbit(float64(b)) || isNaN(a) && isNaN(b))
	case starlark.Tuple:
		i.charge(len(a))
		i.checkDepth(depth)
		b, ok := y.(starlark.Tuple)
		return ok && classOf(a) == classOf(b) && slices.EqualFunc(a, b, func(x, y value) bool { return i.identicalAt(x, y, depth+1) })
	}
	return x.Type() == y.Type() && i.equal(x, y, 0)
}

func (i *Interpreter) contains(container, x value) bool {
	switch c := container.(type) {
	case *starlark.Dict:
		return i.get(c, x) != nil
	case *starlark.Set:
		return i.has(c, i.sought(x))
	case *mapping:
		return i.get(c.dict, x) != nil
	case *frozenSet:
		return i.has(c.set, i.sought(x))
	case *view:
		return i.viewContains(c, x)
	case starlark.String:
		s, ok := Plain(x).(starlark.String)
		if !ok {
			i.typeError("'in <string>' requires string as left operand, not %s", TypeName(x))
		}
		i.chargeSearch(string(c), string(s))
		return strings.Contains(string(c), string(s))
	case starlark.Indexable:
		if r, ok := c.(*integerRange); ok && is[starlark.Int](x) {
			n, fits := x.(starlark.Int).Int64()
			return fits && r.has(n)
		}
		return i.find(c, x, 0, c.Len()) >= 0
	}
	if result := i.objectContains(container, x); result != nil {
		return truth(result)
	}
	if !isIterable(container) {
		i.typeError("argument of type '%s' is not iterable", TypeName(container))
	}
	it := i.iterate(container)
	for v := it.next(); v != nil; v = it.next() {
		if i.equal(v, x, 1) {
			return true
		}
	}
	return false
}

// find returns the first index of x in sequence[start:stop], or -1.
func (i *Interpreter) find(sequence starlark.Indexable, x value, start, stop int) int {
	for n := start; n < min(stop, sequence.Len()); n++ {
		if i.equal(sequence.Index(n), x, 1) {
			return n
		}
	}
	return -1
}
