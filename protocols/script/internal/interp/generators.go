package interp

import (
	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

// A generator is the state of a generator function or a generator expression. The
// program sees it as an iterator.
type generator struct {
	opaque
	i *Interpreter
	// body runs to the next yield, which sets at and yielded, or returns the result.
	// It is nil once the generator has ended.
	body    func() value
	running bool
	at      int // the number of the yield at which it is suspended, or 0
	yielded value

	delegate *iterator   // of yield from
	loops    []*iterator // of its for loops
	received value
	thrown   *thrown // to raise instead of receiving a value
}

const generatorUnits = 16

var generatorMethods = definitions{}

func (i *Interpreter) newGenerator() (*generator, *iterator) {
	i.charge(generatorUnits)
	g := &generator{i: i}
	it := i.lazy("generator", func() value {
		v, _ := g.resume(starlark.None, nil)
		return v
	})
	it.generator = g
	return g, it
}

// resume continues with a value for the yield, or with an exception. It returns
// the next element, or else the generator's result.
func (g *generator) resume(sent value, t *thrown) (element, result value) {
	i := g.i
	switch {
	case g.running:
		i.valueError("generator already executing")
	case g.at == 0 && t != nil:
		g.body = nil
		panic(t.err)
	case g.body == nil:
		return nil, starlark.None
	case g.at == 0 && sent != starlark.None:
		i.typeError("can't send non-None value to a just-started generator")
	}
	g.running = true
	failure := i.attempt(func() {
		for g.received, g.thrown = sent, t; ; g.received = starlark.None {
			if g.delegate != nil {
				if element = g.fromDelegate(); element != nil {
					return
				}
			}
			if result = g.body(); g.delegate == nil {
				break
			}
		}
		if g.at != 0 {
			element, result = g.yielded, nil
		}
	})
	if g.running = false; element == nil {
		*g = generator{i: i}
	}
	if failure != nil && failure.is("StopIteration") {
		i.fail("RuntimeError: generator raised StopIteration; use return to end a generator")
	} else if failure != nil {
		panic(failure.err)
	}
	return element, result
}

// fromDelegate returns the next element of a yield from. At its end, it leaves
// what the yield from receives or raises, and returns nil.
func (g *generator) fromDelegate() (element value) {
	i, it := g.i, g.delegate
	sent, t := g.received, g.thrown
	g.received = starlark.None
	g.thrown = i.attempt(func() {
		switch {
		case it.generator != nil && t != nil && t.is("GeneratorExit"):
			i.closeGenerator(it)
			panic(t.err)
		case it.generator != nil:
			element, g.received = i.resume(it, sent, t)
		case t != nil:
			panic(t.err)
		case sent != starlark.None:
			i.attribute(it, "send")
		default:
			element = it.next()
		}
	})
	if element == nil {
		g.delegate = nil
	}
	return element
}

// resume is it.generator.resume with the checks of it.next.
func (i *Interpreter) resume(it *iterator, sent value, t *thrown) (element, result value) {
	it.enter()
	element, result = it.generator.resume(sent, t)
	i.nesting--
	return element, result
}

// send is resume for the methods of a generator, which end with StopIteration.
func (i *Interpreter) send(it *iterator, sent value, t *thrown) value {
	element, result := i.resume(it, sent, t)
	if element == nil {
		i.stopIteration(result)
	}
	return element
}

func (i *Interpreter) stopIteration(result value) {
	var args starlark.Tuple
	if result != starlark.None {
		args = starlark.Tuple{result}
	}
	panic(i.newThrown("StopIteration", args, "StopIteration: there is no next element; give next() a default").err)
}

func (i *Interpreter) closeGenerator(it *iterator) {
	var element value
	i.rescue("GeneratorExit", func() { element, _ = i.resume(it, starlark.None, i.newThrown("GeneratorExit", nil, "GeneratorExit")) })
	if element != nil {
		i.fail("RuntimeError: generator ignored GeneratorExit")
	}
}

// generatorExpression runs meter.OpLazy.
func (i *Interpreter) generatorExpression(x value) value {
	parts := x.(starlark.Tuple)
	loops, clauses := []*iterator{parts[0].(*iterator)}, parts[1:]
	g, it := i.newGenerator()
	g.body = func() value {
		if g.at = 0; g.thrown != nil {
			panic(g.thrown.err)
		}
		for len(loops) > 0 {
			last := len(loops) - 1
			if v := loops[last].next(); v == nil {
				loops = loops[:last]
			} else if found := i.call(clauses[last], v).(*starlark.List); found.Len() == 0 {
				continue
			} else if len(loops) < len(clauses) {
				loops = append(loops, i.iterate(found.Index(0)))
			} else {
				g.at, g.yielded = 1, found.Index(0)
				break
			}
		}
		return starlark.None
	}
	return it
}

func init() {
	generatorMethods.define("send self value", func(i *Interpreter, a arguments) value { return i.send(a[0].(*iterator), a[1], nil) })
	generatorMethods.define("__next__ self", func(i *Interpreter, a arguments) value {
		return i.send(a[0].(*iterator), starlark.None, nil)
	})
	generatorMethods.define("close self", func(i *Interpreter, a arguments) value {
		i.closeGenerator(a[0].(*iterator))
		return starlark.None
	})
}

// The helpers of a generator function.
func init() {
	functions.define(python.HelperResumable+" closure", func(i *Interpreter, a arguments) value {
		g, it := i.newGenerator()
		closure := a[0]
		g.body = func() value { return i.call(closure, g) }
		return it
	})
	define := func(signature string, run func(g *generator, a arguments) value) {
		functions.define(signature, func(_ *Interpreter, a arguments) value { return or(run(a[0].(*generator), a), starlark.None) })
	}
	define(python.HelperSuspended+" g", func(g *generator, _ arguments) value { return starlark.MakeInt(g.at) })
	define(python.HelperYield+" g number value", func(g *generator, a arguments) value {
		g.at, g.yielded = g.i.size(a[1]), a[2]
		return nil
	})
	define(python.HelperYieldFrom+" g number iterable", func(g *generator, a arguments) value {
		g.delegate = g.i.iterate(a[2])
		g.at = g.i.size(a[1])
		return nil
	})
	define(python.HelperReceive+" g", func(g *generator, _ arguments) value {
		t := g.thrown
		if g.at, g.thrown = 0, nil; t == nil {
			return g.received
		}
		if i := g.i; i.handling != nil && i.handling != t {
			i.link(i.exceptionOf(t), "__context__", i.exceptionOf(i.handling))
		}
		panic(t.err)
	})
	define(python.HelperLoop+" g number iterable", func(g *generator, a arguments) value {
		n := g.i.size(a[1])
		for len(g.loops) <= n {
			g.i.charge(1)
			g.loops = append(g.loops, nil)
		}
		g.loops[n] = g.i.iterate(a[2])
		return nil
	})
	define(python.HelperAdvance+" g number", func(g *generator, a arguments) value {
		g.received = g.loops[g.i.size(a[1])].next()
		return starlark.Bool(g.received != nil)
	})
}
