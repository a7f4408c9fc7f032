package interp

import (
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// binary evaluates the arithmetic and bitwise operators.
func (i *Interpreter) binary(op syntax.Token, x, y value) value {
	if result := i.objectBinary(op, x, y); result != nil {
		return result
	}
	if result := i.arithmetic(op, x, y); result != nil {
		return result
	}
	switch a := x.(type) {
	case starlark.String:
		if b, ok := y.(starlark.String); ok && op == syntax.PLUS {
			i.chargeBytes(len(a) + len(b))
			return a + b
		}
		if op == syntax.PERCENT {
			return starlark.String(i.interpolate(string(a), y))
		}
	case *starlark.List, starlark.Tuple:
		if op == syntax.PLUS && x.Type() == y.Type() {
			i.charge(starlark.Len(x)/2 + starlark.Len(y)/2)
			return like(x, append(i.elements(x), i.elements(y)...))
		}
	case *starlark.Set:
		if b, ok := y.(*starlark.Set); ok && isSetOperator(op) {
			return i.combine(op, a, b)
		}
	case *starlark.Dict:
		if op == syntax.PIPE && is[*starlark.Dict](y) {
			return i.update(i.update(i.newDict(), x), y)
		}
	}
	if result := i.combineNatives(op, x, y); result != nil {
		return result
	}
	switch {
	case op == syntax.STAR && isSequence(x):
		return i.repeat(x, y)
	case op == syntax.STAR && isSequence(y):
		return i.repeat(y, x)
	case op == syntax.PLUS && isSequence(x):
		i.typeError(`can only concatenate %[1]s (not "%[2]s") to %[1]s`, TypeName(x), TypeName(y))
	}
	name := op.String()
	if op == syntax.STARSTAR {
		name = "** or pow()"
	}
	i.typeError("unsupported operand type(s) for %s: '%s' and '%s'", name, TypeName(x), TypeName(y))
	return nil
}

// inPlace evaluates x op= y, which changes a list, a set or a dict.
func (i *Interpreter) inPlace(op syntax.Token, x, y value) value {
	if result := i.objectInPlace(op, x, y); result != nil {
		return result
	}
	switch a := x.(type) {
	case *starlark.List:
		switch op {
		case syntax.PLUS:
			i.extendFrom(a, y)
			return x
		case syntax.STAR:
			i.replace(a, i.elements(i.repeat(x, y)))
			return x
		}
	case *starlark.Set:
		if isSetOperator(op) && (is[*starlark.Set](y) || is[*frozenSet](y)) {
			i.combineInto(op, a, y)
			return x
		}
	case *starlark.Dict:
		if op == syntax.PIPE {
			return i.update(a, y)
		}
	case *mapping:
		if a.kind == counterClass && isCounterOperator(op) {
			return i.combineCounters(op, a, y)
		} else if op == syntax.PIPE {
			i.update(a.dict, y)
			return x
		}
	case *deque:
		switch op {
		case syntax.PLUS:
			return i.pushAll(a, y, false)
		case syntax.STAR:
			repeated := i.elements(i.binary(op, x, y))
			i.rearrange(a, func([]value) []value { return repeated })
			return x
		}
	}
	return i.binary(op, x, y)
}

func (i *Interpreter) unary(op syntax.Token, x value) value {
	if classOf(x) != nil {
		if result := i.callSpecial(x, unaryNames[op]); result != nil {
			return result
		}
	}
	if n, ok := asInt(x); ok {
		switch op {
		case syntax.MINUS:
			return i.integerArithmetic(syntax.MINUS, starlark.MakeInt(0), n)
		case syntax.TILDE:
			return i.integerArithmetic(syntax.MINUS, starlark.MakeInt(-1), n)
		}
		return n
	}
	if isA(x, counterClass) && op != syntax.TILDE {
		return i.combineCounters(op, &mapping{kind: counterClass, dict: i.newDict()}, x)
	}
	f, ok := x.(starlark.Float)
	if !ok || op == syntax.TILDE {
		i.typeError("bad operand type for unary %s: '%s'", op, TypeName(x))
	}
	if op == syntax.MINUS {
		return -f
	}
	return x
}

func isSequence(x value) bool {
	return is[starlark.String](x) || is[*starlark.List](x) || is[starlark.Tuple](x)
}

// like returns the elements as a tuple if model is one, and otherwise as a list.
func like(model value, elements []value) value {
	if is[starlark.Tuple](model) {
		return starlark.Tuple(elements)
	}
	return starlark.NewList(elements)
}

func (i *Interpreter) repeat(sequence, times value) value {
	if _, ok := asInt(times); !ok {
		i.typeError("can't multiply sequence by non-int of type '%s'", TypeName(times))
	}
	n := max(i.size(times), 0)
	if s, ok := sequence.(starlark.String); ok {
		i.chargeBytes(product(len(s), n))
		return starlark.String(strings.Repeat(string(s), n))
	}
	elements := i.elements(sequence)
	total := product(len(elements), n)
	i.charge(total)
	out := make([]value, 0, total)
	for len(out) < total {
		out = append(out, elements...)
	}
	return like(sequence, out)
}
