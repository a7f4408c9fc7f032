package interp

import (
	"runtime"
	"strings"
	"testing"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

const (
	overBudget = "this step exceeded its budget"
	sharedList = "x = [1]\nfor i in range(50): x = [x, x]\n"
	longString = "s = 'x' * 100000\n"
)

// runaways maps the body of a handler to the error on its last line.
var runaways = map[string]string{
	"while True: pass":                                             overBudget,
	"for i in range(10 ** 9): self.x = i":                          overBudget,
	"'x' * 10 ** 9":                                                overBudget,
	"[0] * 10 ** 30":                                               overBudget,
	"list(range(10 ** 9))":                                         overBudget,
	"[{} for i in range(10 ** 9)]":                                 overBudget,
	"[i for i in range(10 ** 9)]":                                  overBudget,
	"[lambda: i for i in range(10 ** 9)]":                          overBudget,
	"max(*range(10 ** 9))":                                         overBudget,
	"sum(range(10 ** 9))":                                          overBudget,
	"list(enumerate(range(10 ** 9)))":                              overBudget,
	"set(range(400000))":                                           overBudget,
	"{i << 32 for i in range(20000)}":                              overBudget,
	"f'{1:1000000000}'":                                            overBudget,
	"'%.1000000000f' % 1":                                          overBudget,
	"while True: 1.5 ** 0.3":                                       overBudget,
	"while True: 1e300 % 1e-300":                                   overBudget,
	"while True: pow(3, 2 ** 1000, 2 ** 1000 + 1)":                 overBudget,
	"s = 'x'\nwhile True: s += s":                                  overBudget,
	"s = [1]\nwhile True: s.extend(s)":                             overBudget,
	"s = [1]\nf = s.extend\nwhile True: f(s)":                      overBudget,
	"s = [1]\nfor x in s: s.append(x)":                             overBudget,
	"s = []\nwhile True: s.insert(0, 1)":                           overBudget,
	"x = list(range(100000))\nwhile True: -1 in x":                 overBudget,
	"sorted(range(150000), reverse=True)":                          overBudget,
	longString + "s.join([s] * 1000)":                              overBudget,
	longString + "s.replace('x', s)":                               overBudget,
	longString + "while True: s += 'y'":                            overBudget,
	longString + "while True: s.split('x')":                        overBudget,
	longString + "s.strip('y' * 100000 + 'x')":                     overBudget,
	sharedList + "str(x)":                                          overBudget,
	sharedList + "y = [1]\nfor i in range(50): y = [y, y]\nx == y": overBudget,
	"x = (1,)\nfor i in range(50): x = (x, x)\n{x: 1}":             "ValueError: a dict key",
	"x = []\nfor i in range(40000): x = [x]\nstr(x)":               "RecursionError",
	"x = [1]\nfor i in range(999): x = map(abs, x)\nlist(x)":       "RecursionError",
	"self.start()":                                                 "RecursionError",
	"f = lambda x: sorted([1, 2], key=f); f(1)":                    "RecursionError",
	"n = 3\nwhile True: n *= n":                                    "OverflowError",
	"2 ** 10 ** 9":                                                 "OverflowError",
	"1 << 10 ** 9":                                                 "OverflowError",
	"int('9' * 100000)":                                            "OverflowError",
}

func TestRunawaysEndOnTheirLineInLittleMemory(t *testing.T) {
	for body, want := range runaways {
		t.Run(body, func(t *testing.T) { checkRunaway(t, "", body, want) })
	}
}

func checkRunaway(t *testing.T, imports, body, want string) {
	source := imports + "def ok(): return any(x for x in [0, 1]) and [x for x in 'a']\n" + handler(body)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	p, err := run(source, Options{})
	runtime.ReadMemStats(&after)
	if e, ok := err.(*python.Error); !ok || !strings.HasPrefix(e.Text, want) || e.Line != 1+strings.Count(source, "\n") {
		t.Fatalf("got %v, want %s on the last line", err, want)
	}
	if mb := (after.TotalAlloc - before.TotalAlloc) >> 20; mb > 30 {
		t.Errorf("allocated %d MB", mb)
	}
	p.Reset()
	if v, err := p.Call(p.Globals()["ok"]); err != nil || !v.Truth() || len(p.operands) > 0 {
		t.Errorf("afterwards got %v, %v", v, err)
	}
}

func TestCallsNestExactlyToTheLimit(t *testing.T) {
	p, err := load("def f(n): return n > 1 and sorted([n - 1], key=f)", Options{})
	if err != nil {
		t.Fatal(err)
	}
	for n := callsMax; n <= callsMax+1; n++ {
		if _, err := p.Call(p.Globals()["f"], starlark.MakeInt(n)); (err == nil) != (n == callsMax) {
			t.Errorf("%d nested calls: got %v", n, err)
		}
	}
}

func TestOrdinaryWorkFitsTheBudget(t *testing.T) {
	for _, body := range []string{
		"list(range(200000))",
		"n = 0\nfor i in range(50000): n += i",
		"{f'a long key number {i}': i for i in range(10000)}",
		"{(a, b) for a in range(100) for b in range(100)}",
		"{i * 1000 for i in range(10000)}",
		"sorted(i * 7919 % 10000 for i in range(10000))",
	} {
		if _, err := run(handler(body), Options{}); err != nil {
			t.Errorf("%s: %v", body, err)
		}
	}
}
