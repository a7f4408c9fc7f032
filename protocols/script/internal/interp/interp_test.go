package interp

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

// object is a host value with fields and the methods of the class Server.
type object struct {
	opaque
	i      *Interpreter
	fields starlark.StringDict
}

func (o *object) Type() string        { return "Server" }
func (o *object) AttrNames() []string { return o.fields.Keys() }

func (o *object) Class() *Class        { return o.i.Globals()["Server"].(*Class) }
func (o *object) FieldNames() []string { return o.fields.Keys() }
func (o *object) ReadOnly() bool       { return false }

func (o *object) Attr(string) (value, error)       { return nil, nil }
func (o *object) Field(name string) (value, error) { return o.fields[name], nil }

func (o *object) DeleteField(name string) error {
	delete(o.fields, name)
	return nil
}

func (o *object) SetField(name string, v value) error {
	if name == "id" {
		return fmt.Errorf("id is read-only on line %d", o.i.Line())
	}
	o.fields[name] = v
	return nil
}

// program is a loaded test program and what it has printed.
type program struct {
	*Interpreter
	printed []string
}

func load(source string, o Options) (p *program, err error) {
	p = &program{}
	show := func(thread *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, _ []starlark.Tuple) (value, error) {
		var words []string
		for _, arg := range args[:min(len(args), 20)] {
			word, ok := starlark.AsString(arg)
			if !ok {
				word = interpreterOf(thread).str(arg)
			}
			words = append(words, cut(word, 1000))
		}
		if len(p.printed) < 100 {
			p.printed = append(p.printed, strings.Join(words, " "))
		}
		return starlark.None, nil
	}
	host := starlark.StringDict{"print": starlark.NewBuiltin("print", show)}
	maps.Copy(host, o.Host)
	o.Host = host
	p.Interpreter, err = Load(source, o)
	return p, err
}

// start calls Server.start on a new object, with a fresh budget.
func (p *program) start() error {
	p.Reset()
	_, err := p.Call(p.Bind(p.Globals()["Server.start"], &object{i: p.Interpreter, fields: starlark.StringDict{}}))
	return err
}

// handler makes body, from line 3 on, the method Server.start.
func handler(body string) string {
	return "class Server:\n def start(self):\n  " + strings.ReplaceAll(body, "\n", "\n  ")
}

func run(source string, o Options) (*program, error) {
	p, err := load(source, o)
	if err == nil && p.Globals().Has("Server.start") {
		err = p.start()
	}
	return p, err
}

func read(t testing.TB, name, separator string) []string {
	data, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.TrimSpace(string(data)), separator)
}

func snippets(t testing.TB) (all []string) {
	for _, line := range read(t, "expressions.txt", "\n") {
		all = append(all, "print(repr(("+line+")))")
	}
	all = append(all, read(t, "programs.txt", "\n\n")...)
	for _, name := range caseFiles() {
		all = append(all, read(t, name+".cases", "\n\n")...)
	}
	return all
}

// caseFiles returns each NAME for which there is a testdata/NAME.cases.
func caseFiles() []string {
	names, _ := filepath.Glob("testdata/*.cases")
	for n, name := range names {
		names[n] = strings.TrimSuffix(filepath.Base(name), ".cases")
	}
	return names
}

func TestSnippetsAgreeWithCPython(t *testing.T) {
	all, expected := snippets(t), read(t, "expected.txt", "\n")
	for _, name := range caseFiles() {
		expected = append(expected, read(t, name+".expected", "\n")...)
	}
	if len(all) != len(expected) {
		t.Fatalf("%d snippets but %d results; run testdata/record.py", len(all), len(expected))
	}
	for n, source := range all {
		p, err := load(source, Options{})
		if err != nil {
			p.printed = append(p.printed, err.(*python.Error).Text)
		}
		// An error may add advice after a semicolon.
		if got, want := strings.Join(p.printed, " | "), expected[n]; got != want && !strings.HasPrefix(got, want+"; ") {
			t.Errorf("%s\n got %s\nwant %s", source, got, want)
		}
	}
}

func TestErrorsNameTheirLine(t *testing.T) {
	for source, want := range map[string]string{
		handler("self.votes = 0\nself.vots += 1"):           "line 4: AttributeError: 'Server' object has no attribute 'vots'; did you mean 'votes'?",
		handler("[].apend(1)"):                              "line 3: AttributeError: 'list' object has no attribute 'apend'; did you mean 'append'?",
		handler("{'term': 1}.term"):                         "line 3: AttributeError: 'dict' object has no attribute 'term'; did you mean ['term']?",
		handler("pass\nself.id = 1"):                        "line 4: id is read-only on line 4",
		handler("pass\nself.start(1)"):                      "line 4: TypeError: Server.start() takes 1 positional argument but 2 were given",
		"class Server:\n def start(self, x): pass":          "line 2: TypeError: Server.start() missing 1 required positional argument: 'x'",
		handler("x = [1,\n {}[2]]"):                         "line 4: KeyError: 2",
		handler("x += 1"):                                   "line 3: UnboundLocalError: local variable 'x' is read before",
		handler("print(x)\n(x := 1)"):                       "line 3: UnboundLocalError: local variable 'x' is read before",
		handler("len()"):                                    "line 3: TypeError: len() missing 1 required positional argument",
		handler("for a, b in [(1, 2), 3]:\n pass"):          "line 3: TypeError: cannot unpack non-iterable int object",
		handler("assert 1 > 2  # why"):                      "line 3: assert 1 > 2 failed",
		handler("assert isinstance(self, Server)\n1 % 0"):   "line 4: ZeroDivisionError",
		handler("assert type(self) is Server\n2.0 ** 1e9"):  "line 4: OverflowError",
		"pass\nx += 1":                                      "line 2: NameError: name 'x' is not defined yet",
		"def f(): return x\nf()\nx = 1":                     "line 1: NameError: name 'x' is not defined yet",
		"x = []\n" + handler("x.append(1)"):                 "line 4: " + frozenText,
		"x = [1]\n" + handler("x.pop()"):                    "line 4: " + frozenText,
		"x = {1: {2}}\n" + handler("x[1].add(3)"):           "line 4: " + frozenText,
		"x = {}\n" + handler("x[1] = 2"):                    "line 4: " + frozenText,
		"f = [].append\n" + handler("f(1)"):                 "line 4: " + frozenText,
		"def f(x=[]): x += [1]\n" + handler("f()"):          "line 1: " + frozenText,
		"x = iter([1])\n" + handler("next(x)"):              "line 4: a global iterator cannot be consumed",
		"def f():\n def g(): g()\n return g\nh = f()":       "line 4: RecursionError",
		"x = ()\nfor i in range(50):\n x = (x, x)\ny = [x]": "line 1: this step exceeded its budget",
	} {
		if _, err := run(source, Options{}); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%s\n got %v\nwant %s", source, err, want)
		}
	}
}

func TestAnAssertionCarriesItsMessageAndCalls(t *testing.T) {
	_, err := run("def f(n):\n assert n, f'n is {n}'\n"+handler("sorted([0], key=f)"), Options{})
	want := python.Error{Line: 2, Column: 2, Text: "n is 0", Calls: "f, line 2\nServer.start, line 5", Assertion: true}
	if e, ok := err.(*python.Error); !ok || *e != want {
		t.Errorf("got %#v", err)
	}
}

func TestHostErrorsKeepTheirTextAndAnyLine(t *testing.T) {
	for want, failure := range map[string]error{
		"line 4: local variable x referenced": errors.New("local variable x referenced"),
		"line 9: elsewhere":                   fmt.Errorf("wrapped: %w", &python.Error{Line: 9, Text: "elsewhere"}),
	} {
		send := starlark.NewBuiltin("send", func(*starlark.Thread, *starlark.Builtin, starlark.Tuple, []starlark.Tuple) (value, error) {
			return nil, failure
		})
		if _, err := run(handler("pass\nsend()"), Options{Host: starlark.StringDict{"send": send}}); fmt.Sprint(err) != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestOverridesReplaceOnlyConstants(t *testing.T) {
	seven := starlark.MakeInt(7)
	p, err := load("A = 1\nB = A + 1\nC: int = 3\nD = E = 4\nprint(A, B, C)", Options{Overrides: starlark.StringDict{"A": seven, "B": seven}})
	if err != nil || p.printed[0] != "7 8 3" || !slices.Equal(p.Globals().Keys(), strings.Fields("A B C D E")) {
		t.Errorf("got %v, %v", p.printed, err)
	}
}

func TestTheLineHookSeesEachLineAndCostsNothing(t *testing.T) {
	source := handler("for n in (1, 2):\n if n == 1:\n  continue\n elif n:\n  pass\nwhile n:\n n -= 1; assert n < 5")
	var lines []int
	hooked, _ := load(source, Options{OnLine: func(line int) { lines = append(lines, line) }})
	lines = nil
	plain, err := run(source, Options{})
	if err := errors.Join(err, hooked.start()); err != nil {
		t.Fatal(err)
	}
	if want := []int{3, 4, 5, 3, 4, 6, 7, 3, 8, 9, 8, 9, 8}; !slices.Equal(lines, want) {
		t.Errorf("got lines %v, want %v", lines, want)
	}
	if hooked.Spent() != plain.Spent() || plain.Spent() == 0 {
		t.Errorf("spent %d with the hook and %d without", hooked.Spent(), plain.Spent())
	}
}

func TestHashesAreFixed(t *testing.T) {
	p, err := load(`print(hash("a string that Starlark would seed"), hash((1, "a", None, 0.5)))`, Options{})
	if want := "4150481489013915109 3045993008936081115"; err != nil || p.printed[0] != want {
		t.Errorf("got %v, %v; want %s", p.printed, err, want)
	}
}

func TestReprIsCutAtItsLimit(t *testing.T) {
	var shared value = starlark.String("éé")
	if got := Repr(shared, 4); got != "'é…" {
		t.Errorf("got %s", got)
	}
	for range 60 {
		shared = starlark.Tuple{shared, shared}
	}
	if got := Repr(shared, 100); len(got) > 100+len("…") || !strings.HasSuffix(got, "…") {
		t.Errorf("got %s", got)
	}
}

func TestHostCallsAreCharged(t *testing.T) {
	p, _ := load("", Options{})
	elements, err := p.Elements(starlark.String("ab"))
	s, _ := p.Str(starlark.NewList(elements))
	if err != nil || s != "['a', 'b']" || p.Spent() == 0 {
		t.Errorf("got %s, %v after %d units", s, err, p.Spent())
	}
	if p.Reset(); p.Charge(StepBudget) != nil || p.Charge(1) == nil {
		t.Error("the budget is not StepBudget")
	}
}

func TestEveryBuiltinThatResolveKnowsExists(t *testing.T) {
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(functions)), func(name string) bool { return name[0] == '$' })
	names = slices.Sorted(slices.Values(slices.AppendSeq(append(names, "object", "NotImplemented"), maps.Keys(python.ExceptionBases))))
	if !slices.Equal(names, python.Builtins()) {
		t.Errorf("interp has %v, python has %v", names, python.Builtins())
	}
}

func FuzzRun(f *testing.F) {
	for _, source := range snippets(f) {
		f.Add(source)
	}
	f.Add(handler("self.x = [1]\nself.x[0] += len(self.x)"))
	f.Fuzz(func(t *testing.T, source string) {
		if _, err := run(source, Options{}); err != nil {
			if e, ok := err.(*python.Error); !ok || e.Line < 1 || strings.Contains(e.Text, "Starlark") && !strings.Contains(source, "Starlark") {
				t.Errorf("bad error %#v", err)
			}
		}
	})
}

func BenchmarkHandler(b *testing.B) {
	p, err := load(handler(`self.clock, self.heard, self.queue = 3, {"n2": 4}, [(1, "n1")]
self.queue = sorted(self.queue + [(self.clock, "n2")])
self.heard["n3"] = self.clock
self.clock = max(self.clock, 7) + 1
if self.queue[0] == (1, "n1") and all(self.heard.get(p, 0) > 1 for p in ["n2", "n3"]):
    self.clock += 1`), Options{})
	for err == nil && b.Loop() {
		err = p.start()
	}
	if err != nil {
		b.Fatal(err)
	}
}
