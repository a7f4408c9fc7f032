package interp

import "go.starlark.net/starlark"

// operatorMethods are the special methods of built-in values that programs pass
// around, as in max(d, key=d.__getitem__), or test for with hasattr.
var (
	operatorMethods = definitions{}
	operatorApplies = map[*definition]func(x value) bool{}
)

// operatorMethod returns such a method of a built-in value, or its __class__, or nil.
func (i *Interpreter) operatorMethod(x value, name string) value {
	if name == "__class__" {
		return functions["type"].run(i, arguments{x})
	}
	if d := operatorMethods[name]; d != nil && operatorApplies[d](x) {
		return &builtin{definition: d, i: i, receiver: x}
	}
	return nil
}

func init() {
	method := func(name, params string, applies func(x value) bool, run func(i *Interpreter, a arguments) value) {
		operatorMethods.define(name+" self "+params, run)
		operatorApplies[operatorMethods[name]] = applies
	}
	function := func(name string) func(i *Interpreter, a arguments) value {
		return func(i *Interpreter, a arguments) value { return functions[name].run(i, a) }
	}
	sized := func(x value) bool { return starlark.Len(x) >= 0 }
	indexed := func(x value) bool { return is[starlark.Indexable](x) || isDict(x) }
	assignable := func(x value) bool { return is[*starlark.List](x) || is[*deque](x) || isDict(x) }
	method("__len__", "", sized, function("len"))
	method("__iter__", "", isIterable, function("iter"))
	method("__next__", "", func(x value) bool { return is[*iterator](x) || is[*endless](x) }, function("next"))
	method("__contains__", "key", sized, func(i *Interpreter, a arguments) value { return starlark.Bool(i.contains(a[0], a[1])) })
	method("__getitem__", "key", indexed, func(i *Interpreter, a arguments) value { return i.item(a[0], a[1]) })
	method("__setitem__", "key value", assignable, func(i *Interpreter, a arguments) value {
		i.setItem(a[0], a[1], a[2])
		return starlark.None
	})
}
