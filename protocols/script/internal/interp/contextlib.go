package interp

import "go.starlark.net/starlark"

// The module contextlib. Each of its context managers keeps what it needs in the field "subject".
func init() {
	const field = "subject"
	manager := func(name string, enter func(i *Interpreter, subject value) value, exit func(i *Interpreter, subject value, t *thrown) bool) *Class {
		c := sharedClass("contextlib", name)
		c.define("__enter__ self", func(i *Interpreter, a arguments) value { return enter(i, i.attribute(a[0], field)) })
		c.define("__exit__ self type exception traceback", func(i *Interpreter, a arguments) value {
			subject := i.attribute(a[0], field)
			if !given(a[2]) {
				return starlark.Bool(exit(i, subject, nil))
			}
			return starlark.Bool(exit(i, subject, i.throwable(a[2])))
		})
		return c
	}
	create := func(i *Interpreter, c *Class, subject value) value {
		x := i.newInstance(c)
		i.put(x.fields, starlark.String(field), subject)
		return x
	}
	m := library("contextlib")

	suppress := manager("suppress", func(*Interpreter, value) value { return starlark.None },
		func(i *Interpreter, types value, t *thrown) bool { return t != nil && i.isSubclass(t.class, types, 0) })
	m.define("suppress *exceptions", func(i *Interpreter, a arguments) value {
		return create(i, suppress, starlark.Tuple(i.elements(a[0])))
	})

	generated := manager("_GeneratorContextManager", (*Interpreter).enterGenerator, (*Interpreter).exitGenerator)
	m.define("contextmanager function", func(i *Interpreter, a arguments) value {
		start := i.function("contextmanager function *args **kwargs", func(i *Interpreter, a arguments) value {
			var kwargs []starlark.Tuple
			for _, pair := range a[2].(starlark.Tuple) {
				kwargs = append(kwargs, pair.(starlark.Tuple))
			}
			return create(i, generated, i.callWith(a[0], a[1].(starlark.Tuple), kwargs))
		})
		return &markedFunction{wrapped{fn: i.Bind(start, a[0])}, functionName(a[0])} // bound, so that freezing reaches the function
	})
}

func (i *Interpreter) asGenerator(x value) *iterator {
	it, ok := x.(*iterator)
	if !ok || it.generator == nil {
		i.abort("TypeError: a function with @contextmanager needs a yield")
	}
	return it
}

func (i *Interpreter) enterGenerator(g value) value {
	element, _ := i.resume(i.asGenerator(g), starlark.None, nil)
	if element == nil {
		i.fail("RuntimeError: generator didn't yield")
	}
	return element
}

// exitGenerator runs the rest of a generator, and reports whether it has handled the exception.
func (i *Interpreter) exitGenerator(g value, t *thrown) bool {
	var element value
	failure := i.attempt(func() { element, _ = i.resume(i.asGenerator(g), starlark.None, t) })
	switch {
	case failure != nil && t != nil && t.is("StopIteration") && failure.is("RuntimeError"): // it only passed through
		return false
	case failure != nil:
		panic(failure.err)
	case element != nil:
		i.fail("RuntimeError: generator didn't stop")
	}
	return t != nil
}
