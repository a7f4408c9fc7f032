package interp

import (
	"slices"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

// exceptionClasses holds the exceptions of the language and its modules. An exception is an [Instance]
// that keeps its arguments in the field "args".
var exceptionClasses = map[string]*Class{}

// exceptionClass returns a built-in exception. It is for use during initialization.
func exceptionClass(name string) *Class {
	if exceptionClasses[name] != nil {
		return exceptionClasses[name]
	}
	if name == "BaseException" {
		c := sharedClass("builtins", name, objectClass)
		c.create, exceptionClasses[name] = (*Interpreter).createException, c
	} else {
		exceptionClasses[name] = sharedClass("builtins", name, exceptionClass(python.ExceptionBases[name]))
	}
	return exceptionClasses[name]
}

func (i *Interpreter) declareExceptions() {
	for name := range python.ExceptionBases {
		i.predeclared[name] = exceptionClasses[name]
	}
}

func isException(c *Class) bool { return c != nil && c.inherits(exceptionClasses["BaseException"]) }

func (i *Interpreter) createException(c *Class, args starlark.Tuple, kwargs []starlark.Tuple) value {
	if c.wraps != nil {
		i.abort("an exception cannot also extend a built-in type; keep the value in a field")
	}
	x := i.newException(c, args)
	i.initialize(x, args, kwargs)
	return x
}

func (i *Interpreter) newException(c *Class, args starlark.Tuple) *Instance {
	x := i.newInstance(c)
	i.charge(len(args))
	i.put(x.fields, starlark.String("args"), slices.Clip(slices.Clone(args)))
	return x
}

func (i *Interpreter) argsOf(x value) starlark.Tuple {
	return i.elements(or(i.field(x, "args"), starlark.Tuple{}))
}

// A traceback stands in for what Python would pass to __exit__.
type traceback struct{ opaque }

func (traceback) Type() string { return "traceback" }

func init() {
	for name := range python.ExceptionBases {
		exceptionClass(name)
	}
	for _, e := range []struct{ module, name, base string }{
		{"dataclasses", "FrozenInstanceError", "AttributeError"}, {"json", "JSONDecodeError", "ValueError"}, {"statistics", "StatisticsError", "ValueError"},
	} {
		exceptionClasses[e.name] = sharedClass(e.module, e.name, exceptionClasses[e.base])
		library(e.module).constant(e.name, exceptionClasses[e.name])
	}
	for _, name := range []string{"errno", "strerror", "filename", "filename2"} { // an OSError has only a message
		exceptionClasses["OSError"].set(name, starlark.None)
	}
	base := exceptionClasses["BaseException"]
	base.set("__cause__", starlark.None)
	base.set("__suppress_context__", starlark.False)
	base.set("__context__", starlark.None)
	base.set("__traceback__", traceback{})
	base.define("__init__ self *args", func(i *Interpreter, a arguments) value {
		if x, ok := a[0].(*Instance); ok {
			i.put(x.fields, starlark.String("args"), starlark.Tuple(i.elements(a[1])))
		}
		return starlark.None
	})
	base.define("with_traceback self traceback", func(_ *Interpreter, a arguments) value { return a[0] })
	base.define("add_note self note", func(i *Interpreter, a arguments) value {
		notes := i.elements(or(i.field(a[0], "__notes__"), starlark.Tuple{}))
		i.setAttribute(a[0], "__notes__", starlark.NewList(append(notes, starlark.String(i.text(a[1])))))
		return starlark.None
	})
	base.define("__repr__ self", func(i *Interpreter, a arguments) value {
		args := i.argsOf(a[0])
		if len(args) == 1 {
			return starlark.String(TypeName(a[0]) + "(" + i.repr(args[0]) + ")")
		}
		return starlark.String(TypeName(a[0]) + i.repr(args))
	})
	base.define("__str__ self", func(i *Interpreter, a arguments) value {
		c := classOf(a[0])
		switch args := i.argsOf(a[0]); {
		case len(args) == 0:
			return starlark.String("")
		case len(args) == 1 && c.inherits(exceptionClasses["KeyError"]):
			return starlark.String(i.repr(args[0]))
		case len(args) == 1:
			return starlark.String(i.str(args[0]))
		case c.inherits(exceptionClasses["OSError"]):
			i.abort("an OSError with an error number is not supported; give it only a message")
			return nil
		default:
			return starlark.String(i.repr(args))
		}
	})
	for class, name := range map[string]string{"StopIteration": "value", "SystemExit": "code"} {
		exceptionClasses[class].defineProperty(name, "", func(self value) value {
			x := self.(*Instance)
			return append(x.i.argsOf(x), starlark.None)[0]
		})
	}
	generatorMethods.define("throw self exception", func(i *Interpreter, a arguments) value {
		return i.send(a[0].(*iterator), starlark.None, i.throwable(a[1]))
	})
}

// instantiate returns the exception that raise x means.
func (i *Interpreter) instantiate(x value, what string) *Instance {
	if c, ok := x.(*Class); ok && isException(c) {
		x = i.call(c)
	}
	instance, ok := x.(*Instance)
	if !ok || !isException(instance.class) {
		i.typeError("%s must derive from BaseException", what)
	}
	return instance
}

// throwable returns what raise x throws. The current exception keeps the line that first raised it.
func (i *Interpreter) throwable(x value) *thrown {
	e := i.instantiate(x, "exceptions")
	if i.handling != nil && i.handling.value == e {
		return i.handling
	}
	t := i.catchable(locate(&python.Error{Text: e.class.name}, i.thread.CallStack()), e.class, nil)
	t.value, t.raised, t.err.Assertion = e, true, t.is("AssertionError")
	i.link(e, "__context__", t.context)
	return t
}

// link records the cause or the context of an exception. A global one cannot keep it.
func (i *Interpreter) link(e *Instance, name string, other value) {
	if other != nil && !e.frozen {
		i.put(e.fields, starlark.String(name), other)
	}
}

// exceptionOf returns the value of a thrown exception.
func (i *Interpreter) exceptionOf(t *thrown) *Instance {
	if t.value == nil {
		t.value = i.newException(t.class, t.args)
		i.link(t.value, "__context__", t.context)
	}
	return t.value
}

// report adds the message to the text of an exception that nothing has caught.
func (i *Interpreter) report(t *thrown) {
	if t.err.Exception = nil; !t.raised || i.reporting {
		return
	}
	i.reporting = true
	message, _ := i.Str(t.value) // the class's name is enough if that fails
	i.reporting = false
	if message = cut(message, messageMax); message != "" && t.err.Assertion {
		t.err.Text = message
	} else if message != "" {
		t.err.Text += ": " + message
	}
}

func (i *Interpreter) catches(t *thrown, types value) (found bool) {
	classes, ok := types.(starlark.Tuple)
	if !ok {
		classes = starlark.Tuple{types}
	}
	for _, class := range classes {
		c, _ := class.(*Class)
		if i.charge(2 + len(t.class.mro)/4); !isException(c) {
			i.typeError("catching classes that do not inherit from BaseException is not allowed")
		}
		found = found || t.class.inherits(c)
	}
	return found
}

// handle runs f while the exception of an outcome, if it has one, is the current one.
func (i *Interpreter) handle(outcome value, f func()) {
	if t, ok := outcome.(*thrown); ok {
		defer func(outer *thrown) { i.handling = outer }(i.handling)
		i.handling = t
	}
	f()
}

// framesMax limits the stack where blocks add to the frames of calls.
const framesMax = 1000

// The helpers of try, raise and with.
func init() {
	functions.define(python.HelperTry+" block handled?", func(i *Interpreter, a arguments) (outcome value) {
		if i.thread.CallStackDepth() > framesMax {
			i.abort("RecursionError: too many nested calls and try blocks; check the base case, or use a loop")
		}
		if t := i.attempt(func() { i.handle(a[1], func() { outcome = i.call(a[0]) }) }); t != nil {
			return t
		}
		return outcome
	})
	functions.define(python.HelperFailed+" outcome", func(_ *Interpreter, a arguments) value { return starlark.Bool(is[*thrown](a[0])) })
	functions.define(python.HelperCatches+" outcome types", func(i *Interpreter, a arguments) value {
		return starlark.Bool(i.catches(a[0].(*thrown), a[1]))
	})
	functions.define(python.HelperCaught+" outcome", func(i *Interpreter, a arguments) value { return i.exceptionOf(a[0].(*thrown)) })
	functions.define(python.HelperProceed+" outcome", func(_ *Interpreter, a arguments) value {
		if t, ok := a[0].(*thrown); ok {
			panic(t.err)
		}
		return a[0].(starlark.Tuple)[0]
	})
	functions.define(python.HelperRaise+" exception? cause?", func(i *Interpreter, a arguments) value {
		t := i.handling
		if a[0] != nil {
			t = i.throwable(a[0])
		} else if t == nil {
			i.fail("RuntimeError: No active exception to reraise")
		}
		if given(a[1]) {
			a[1] = i.instantiate(a[1], "exception causes")
		}
		if a[1] != nil {
			i.link(t.value, "__cause__", a[1])
			i.link(t.value, "__suppress_context__", starlark.True)
		}
		panic(t.err)
	})
	functions.define(python.HelperEnter+" manager", func(i *Interpreter, a arguments) value {
		enter := i.special(a[0], "__enter__")
		if enter == nil || i.special(a[0], "__exit__") == nil {
			i.typeError("'%s' object does not support the context manager protocol", TypeName(a[0]))
		}
		return i.callWith(enter, nil, nil)
	})
	functions.define(python.HelperExit+" manager outcome", func(i *Interpreter, a arguments) value {
		outcome := a[1]
		i.handle(outcome, func() {
			if t, ok := outcome.(*thrown); !ok {
				i.callSpecial(a[0], "__exit__", starlark.None, starlark.None, starlark.None)
			} else if truth(i.callSpecial(a[0], "__exit__", t.class, i.exceptionOf(t), traceback{})) {
				outcome = starlark.None
			}
		})
		return outcome
	})
}
