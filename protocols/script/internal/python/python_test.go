package python

import (
	"fmt"
	"go/build"
	"reflect"
	"slices"
	"strings"
	"testing"

	"go.starlark.net/syntax"
)

func check(source string) (*Module, error) {
	m, err := Parse(source)
	if m == nil {
		return nil, err
	}
	return m, m.Resolve(func(name string) bool { return name == "send" || name == "set_timer" || name == "A" })
}

const example = `"""Title.

    More.
    """
N: int = -3
RATES = [0.5, (None, True), {"a"}]
TWICE = 1
TWICE += 1
DERIVED = N + 1
class A:
    "A role."
    count = 2
    def on_m(self, sender, n=1, k=N, *rest):
        self.x = self.y = n
        send(sender, "m", *rest)
def goal():
    """A goal."""
`

func TestDeclarations(t *testing.T) {
	windows := "\ufeff\f" + strings.NewReplacer("\n", "\r\n", "    ", "\t").Replace(example)
	for _, source := range []string{example, windows} {
		m, err := check(source)
		if err != nil {
			t.Fatal(err)
		}
		class := m.Classes[0]
		method := class.Methods[0]
		var seen []string
		syntax.Walk(method.Def, func(n syntax.Node) bool {
			if a, ok := n.(*syntax.AssignStmt); ok {
				if dot, ok := a.LHS.(*syntax.DotExpr); ok {
					seen = append(seen, dot.Name.Name)
				}
			} else if c, ok := n.(*syntax.CallExpr); ok && isName(c.Fn, "send") {
				kind, _ := Literal(c.Args[1])
				seen = append(seen, fmt.Sprint(kind))
			}
			return true
		})
		for _, pair := range [][2]any{
			{[]string{m.Doc, class.Doc, m.Functions[0].Doc}, []string{"Title.\n\nMore.", "A role.", "A goal."}},
			{m.Constants, []Constant{{"N", 5, int64(-3), nil}, {"RATES", 6, []any{0.5, []any{nil, true}, []any{"a"}}, nil}}},
			{class.Attributes, []Constant{{"count", 12, int64(2), nil}}},
			{[]any{method.Name, method.Def.Name.Name, method.Line, method.Variadic}, []any{"on_m", "A.on_m", 13, true}},
			{method.Params, []Param{{Name: "self"}, {Name: "sender"}, {Name: "n", HasDefault: true}, {Name: "k", HasDefault: true}}},
			{seen, []string{"x", "y", "m"}},
		} {
			if !reflect.DeepEqual(pair[0], pair[1]) {
				t.Errorf("got %#v, want %#v", pair[0], pair[1])
			}
		}
	}
}

// rejected maps a program to a part of the error on its last line.
var rejected = map[string]string{
	"x = 1\ndef f(): from a import *":                "only allowed at the top level",
	"from a import":                                  "expected a name",
	"def f():\n x = await g()":                       "never waits",
	"@f\nx = 1":                                      "def or class after a decorator",
	"class A(B, slots=True): pass":                   "no keyword arguments",
	"class A:\n def __del__(s): pass":                "would never be used",
	"class A:\n with f(): g()":                       "move this into a def",
	"class A:\n __new__ = None":                      "would never be used",
	"class A:\n def f(s): pass\n def f(s): pass":     "A.f is defined more than once",
	"def f():\n class A:\n  return":                  "not inside a function",
	"for x in 'a':\n class A:\n  def f(s): super()":  "defined in a loop",
	"x = “a”":                                        "straight quote",
	"x = b'a'":                                       "use a string",
	"def f():\n print((yield))":                      "a line of its own",
	"try: pass":                                      "needs an except",
	"try: pass\nexcept: pass\nexcept KeyError: pass": "must be the last",
	"try: pass\nexcept KeyError, e: pass":            "parentheses",
	"try: pass\nexcept* KeyError: pass":              "use except",
	"with open('f') as f: pass":                      "durable",
	"yield 1":                                        "not inside a def",
	"def f():\n x = 1; global x":                     "keep the value in self",
	"def f():\n x = 1\n def g(): global x":           "enclosing function",
	"x = 1\ndef f():\n nonlocal x":                   "no binding",
	"def f(x):\n nonlocal x":                         "parameter and nonlocal",
	"lambda: (x := 1)":                               "a line of its own",
	"match 1:\n case [a, a]: pass":                   "only once",
	"match 1:\n case [a] | 1: pass":                  "different names",
	"match 1:\n case PING | 1: pass":                 "dotted name",
	"match 1:\n case 1 + 1: pass":                    "expected ':'",
	"def f(/): pass":                                 "expected a name",
	"x = 1j":                                         "complex",
	"x = 012":                                        "0o",
	"x = 'a":                                         "no closing '",
	"x = '\xff'":                                     "UTF-8",
	`x = f"{x"`:                                      "never closed",
	`x = f"}"`:                                       "single '}'",
	"x = (1":                                         "'(' was never closed",
	"x = (1\n]":                                      "'(' on line 1",
	"x = [1 2]":                                      "expected ',' or ']', got '2'",
	"if x = 1: pass":                                 "use ==",
	"if x":                                           "expected ':'",
	"if x:":                                          "indented block",
	"x = 1\n y = 2":                                  "unexpected indentation",
	"if 1:\n  x = 1\n y = 2":                         "does not match",
	"if 1:\n\tx = 1\n        y = 2":                  "tabs and spaces",
	"x = 1 && 2":                                     "'and'",
	"x++":                                            "+= 1",
	"print 'a'":                                      "parentheses",
	"assert (1, 'a')":                                "always true",
	"None = 1":                                       "cannot assign to None",
	"f() = 1":                                        "cannot assign",
	"*a, *b = x":                                     "one starred",
	"break":                                          "not inside a loop",
	"return":                                         "not inside a function",
	"def f(a, a): pass":                              "duplicate parameter",
	"f(a=1, 2)":                                      "positional argument",
	"send(from=1)":                                   "'from' is a keyword",
	"def f(votes):\n return vots":                    "name 'vots' is not defined; did you mean 'votes'?",
	"set_timr()":                                     "did you mean 'set_timer'?",
	"class A:\n def f(self):\n  f()":                 "did you mean 'self.f'?",
	"open('f')":                                      "durable",
	"x = true":                                       "write True",
	"x = y; y = 1":                                   "not defined yet",
	"def send(): pass":                               "cannot be redefined",
	"for send in []: pass":                           "cannot be redefined",
	strings.Repeat("(", 60000):                       tooDeep,
	strings.Repeat("-", 60000) + "1":                 tooDeep,
	strings.Repeat("not ", 9000):                     tooDeep,
	strings.Repeat("1+", 30000) + "1":                tooDeep,
	strings.Repeat("2**", 9000) + "1":                tooDeep,
	strings.Repeat("a.", 30000) + "a":                tooDeep,
	strings.Repeat("1<", 30000) + "1":                tooDeep,
	strings.Repeat("lambda:", 9000):                  tooDeep,
	strings.Repeat("if 1:", 9000):                    tooDeep,
	strings.Repeat("f'{", 9000):                      tooDeep,
	strings.Repeat("1 or 1;", 2000):                  "conditions and loops",
	strings.Repeat("9", 400):                         "1024 bits",
	strings.Repeat(" ", SourceMax+1):                 "64 kB",
}

func TestErrorsNameTheirLineAndTheAlternative(t *testing.T) {
	for source, want := range rejected {
		_, err := check(source)
		if e, ok := err.(*Error); !ok || !strings.Contains(e.Text, want) || e.Line != 1+strings.Count(source, "\n") {
			t.Errorf("%.60s\n got %v\nwant %s on the last line", source, err, want)
		}
	}
}

func TestAllErrorsAreReportedAtOnce(t *testing.T) {
	_, err := check(`import time
data = b"x"
async def wait(n):
    await n
    return n + missing
class A:
    def on_m(self, sender):
        global count
        count = time.time() + 2j
        if data = 1:
            open("f")
        else:
            count = missing
        match sender:
            case PING:
                pass
            case _:
                pass
    def on_n(self, sender):
        return time.time(), sendr
`)
	want := []string{
		"line 1: the module 'time'", "line 2: bytes", "line 3: async", "line 4: await", "line 5: name 'missing'", "line 8: the global 'count'",
		"line 9: complex", "line 10: expected ':'", "line 11: name 'open'", "line 15: this pattern matches everything", "line 20: name 'sendr'",
	}
	if !slices.EqualFunc(strings.Split(fmt.Sprint(err), "\n"), want, strings.HasPrefix) || err.(*Error).Column != 8 {
		t.Errorf("got\n%v", err)
	}
	_, err = check("class A:\n def f(self)\n  try: return self\n  finally: return 1")
	if want := "line 2: expected ':', got the end of the line"; fmt.Sprint(err) != want {
		t.Errorf("a skipped line caused further errors:\n%v", err)
	}
	_, err = check(strings.Repeat("1j\n", 100))
	if !strings.HasSuffix(err.Error(), "line 20: "+noComplex+"\nand 80 more") {
		t.Errorf("got\n%v", err)
	}
}

func TestAcceptedPrograms(t *testing.T) {
	for _, source := range []string{
		"", "# only a comment", "class A(object): pass", "def f(send): return send", "max = 3",
		"type Pair[T] = tuple[T, Later]\ndef first[T: int, *U](p: Pair[T]) -> T: return p[0]",
		`d = {}; f"{d["key"]}"`, strings.Repeat("len([]) + ", 110) + "1",
		strings.Repeat("(", 40) + "1" + strings.Repeat(")", 40),
	} {
		if _, err := check(source); err != nil {
			t.Errorf("%.60s: %v", source, err)
		}
	}
}

func TestThePackageCannotEvaluate(t *testing.T) {
	p, err := build.ImportDir(".", 0)
	if err != nil {
		t.Fatal(err)
	}
	outside := slices.DeleteFunc(p.Imports, func(path string) bool {
		return !strings.Contains(path, ".") && !strings.HasPrefix(path, "quorumlab/")
	})
	if want := []string{"go.starlark.net/resolve", "go.starlark.net/syntax"}; !slices.Equal(outside, want) {
		t.Errorf("imports %v, want only %v", outside, want)
	}
}

func FuzzParse(f *testing.F) {
	f.Add(example)
	f.Add("def f(a, /, *, b=1, **c):\n for x, *y in a[1::2]:\n  z = f'{x!r:>{b}}' if (w := 1) < x < 2 else {**c}\n else: del a[0]")
	for source := range rejected {
		f.Add(source[:min(len(source), 200)])
	}
	f.Fuzz(func(t *testing.T, source string) {
		if _, err := check(source); err != nil && err.(*Error).Line < 1 {
			t.Errorf("an error without a line: %v", err)
		}
	})
}
