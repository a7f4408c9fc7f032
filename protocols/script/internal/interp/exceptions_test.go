package interp

import (
	"errors"
	"runtime"
	"slices"
	"strings"
	"testing"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

// hiders are the ways in which a program can try to ignore the statement at X.
var hiders = []string{
	"try: X\nexcept: pass",
	"try: X\nexcept BaseException: print('caught')",
	"try: X\nfinally: return print('caught')",
	"with Quiet(): X",
	"def g():\n try: yield\n except: pass\n try: X\n except: pass\nlist(g())",
}

const quiet = "class Quiet:\n def __enter__(self): pass\n def __exit__(self, *a): return not print('caught')\nLIST = []\n"

func hostFunction(f func() error) *starlark.Builtin {
	return starlark.NewBuiltin("host", func(*starlark.Thread, *starlark.Builtin, starlark.Tuple, []starlark.Tuple) (value, error) {
		return starlark.None, f()
	})
}

func TestOnlyPythonsExceptionsCanBeCaught(t *testing.T) {
	host := starlark.StringDict{"send": hostFunction(func() error { return errors.New("TypeError: too many fields") })}
	for statement, want := range map[string]string{
		"sum(range(10 ** 9))":               overBudget,
		"self.start()":                      "RecursionError",
		"2 ** 2000":                         "OverflowError",
		"range(2 ** 62)":                    "OverflowError",
		"{((((((((((1,),),),),),),),),),)}": "ValueError",
		"(-1) ** 0.5":                       "ValueError",
		"LIST.append(1)":                    frozenText,
		"'a'.encode()":                      "AttributeError",
		"(1).to_bytes(1)":                   "AttributeError",
		"self.id = 1":                       "id is read-only",
		"send()":                            "TypeError: too many fields",
	} {
		for _, hider := range hiders {
			source := quiet + handler(strings.Replace(hider, "X", statement, 1))
			p, err := run(source, Options{Host: host})
			if e, ok := err.(*python.Error); !ok || !strings.HasPrefix(e.Text, want) || p.printed != nil || p.handling != nil {
				t.Errorf("%s\n got %v, %v\nwant %s", source, err, p.printed, want)
			}
		}
	}
}

func TestAPanicOfTheHostPassesThrough(t *testing.T) {
	type signal struct{}
	host := starlark.StringDict{"choose": hostFunction(func() error { panic(signal{}) })}
	for _, hider := range hiders {
		p, err := load(quiet+handler(strings.Replace(hider, "X", "choose()", 1)), Options{Host: host})
		if err != nil {
			t.Fatal(err)
		}
		func() {
			defer func() {
				if r := recover(); r != (signal{}) || p.printed != nil {
					t.Errorf("%s: got %v, %v", hider, r, p.printed)
				}
			}()
			_ = p.start()
		}()
	}
}

func TestAnUncaughtExceptionIsOnTheLineThatRaisedIt(t *testing.T) {
	for body, want := range map[string]python.Error{
		"try:\n {}[1]\nexcept ValueError:\n pass\nfinally:\n pass":              {Line: 4, Text: "KeyError: 1", Calls: "Server.start, line 4"},
		"try:\n {}[1]\nexcept KeyError as e:\n raise e":                         {Line: 4, Text: "KeyError: 1", Calls: "Server.start, line 4"},
		"try:\n {}[1]\nexcept KeyError:\n raise ValueError('x')":                {Line: 6, Text: "ValueError: x", Calls: "Server.start, line 6"},
		"def g():\n try:\n  yield 1\n  raise TypeError\n finally: pass\n[*g()]": {Line: 6, Text: "TypeError", Calls: "g, line 6\nServer.start, line 8"},
		"raise AssertionError('two leaders')":                                   {Line: 3, Text: "two leaders", Calls: "Server.start, line 3", Assertion: true},
		"try:\n assert 1 > 2\nexcept:\n raise":                                  {Line: 4, Text: "assert 1 > 2 failed", Calls: "Server.start, line 4", Assertion: true},
	} {
		_, err := run(handler(body), Options{})
		e, ok := err.(*python.Error)
		if ok {
			want.Column = e.Column
		}
		if !ok || *e != want {
			t.Errorf("%s\n got %#v", body, err)
		}
	}
}

func TestTheLineHookSeesOnlyTheLinesOfBlocksThatRun(t *testing.T) {
	var lines []int
	p, err := load(handler("try:\n 1 / 0\n pass\nexcept KeyError:\n pass\nexcept Exception:\n pass\nelse:\n pass\nfinally:\n pass"),
		Options{OnLine: func(line int) { lines = append(lines, line) }})
	if lines = nil; err != nil || p.start() != nil || !slices.Equal(lines, []int{3, 4, 6, 8, 9, 13}) {
		t.Errorf("got %v, %v", lines, err)
	}
}

func TestAGlobalKeepsNoStateInAVariableOrAGenerator(t *testing.T) {
	for _, definition := range []string{
		"def make():\n n = 0\n def f():\n  nonlocal n\n  n += 1\n return f\nf = make()\n",
		"def g(): yield 1\nit = g()\nf = lambda: next(it)\n",
		"def g(): yield 1\nf = g().close\n",
		"from contextlib import contextmanager\n@contextmanager\ndef g(x=[]): yield x.append(1)\nf = lambda: g().__enter__()\n",
	} {
		if _, err := run(definition+handler("f()"), Options{}); err == nil || !strings.Contains(err.Error(), "globals are constants") {
			t.Errorf("%s\n got %v", definition, err)
		}
	}
}

func TestRunawayControlFlowEndsInLittleMemory(t *testing.T) {
	const deep = "def f(n):\n if n: return f(n - 1)\n while True:\n  try: {}[1]\n  except KeyError as e: last = e\n"
	for body, want := range map[string]string{
		"while True:\n try: 1 / 0\n except: pass": overBudget,
		"while True:\n try: pass\n finally: pass": overBudget,
		deep + "f(90)": overBudget,
		"def f(n):\n try: return f(n - 1) if n else 1 / 0\n finally: pass\nwhile True:\n try: f(90)\n except: pass":                                                overBudget,
		"def f():\n try:\n  try:\n   try:\n    try:\n     try: f()\n     finally: pass\n    finally: pass\n   finally: pass\n  finally: pass\n finally: pass\nf()": "RecursionError",
		"e = ValueError()\nfor i in range(1000): e = ValueError(e)\nstr(e)":                                                                                        "RecursionError",
		"def g():\n while True: yield 1\nlist(g())":                                                                                                                overBudget,
		"def g(): yield\n[g() for i in range(10 ** 9)]":                                                                                                            overBudget,
		"[(x for x in 'a') for i in range(10 ** 9)]":                                                                                                               overBudget,
		"[*(x for x in range(10 ** 9) if x < 0)]":                                                                                                                  overBudget,
		"def g(): yield from g()\nlist(g())":                                                                                                                       "RecursionError",
		"def g():\n while True: yield from ()\nlist(g())":                                                                                                          overBudget,
		"x = [1]\nfor i in range(999): x = (y for y in x)\nlist(x)":                                                                                                "RecursionError",
		"match range(10 ** 9):\n case [a, *b]: pass":                                                                                                               overBudget,
		"x = list(range(9999))\nwhile True:\n match x:\n  case [*b]: pass":                                                                                         overBudget,
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := run(handler(body), Options{})
		runtime.ReadMemStats(&after)
		if e, ok := err.(*python.Error); !ok || !strings.HasPrefix(e.Text, want) || e.Line < 3 {
			t.Errorf("%s\n got %v\nwant %s", body, err, want)
		}
		if mb := (after.TotalAlloc - before.TotalAlloc) >> 20; mb > 30 {
			t.Errorf("%s\nallocated %d MB", body, mb)
		}
	}
}
