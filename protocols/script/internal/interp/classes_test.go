package interp

import (
	"fmt"
	"strings"
	"testing"

	"go.starlark.net/starlark"
)

const classPrelude = `import copy
from collections import namedtuple
from dataclasses import asdict, dataclass, field
from enum import Enum
@dataclass(frozen=True, order=True)
class Pair: a: object = None; b: object = None
class Plain: pass
class Role(str, Enum): A = "a"
Row = namedtuple("Row", "a b")
`

func TestRunawaysWithClassesEndOnTheirLineInLittleMemory(t *testing.T) {
	const shared = "x = y = 0\nfor n in range(50): x, y = Pair(x, x), Pair(y, y)\n"
	const deep = "x = y = 0\nfor n in range(2000): x, y = Pair([[x]]), Pair([[y]])\n"
	const local = "class A: pass\n"
	for body, want := range map[string]string{
		"[Plain() for n in range(10 ** 9)]":                                                                                      overBudget,
		"[Row(n, n) for n in range(10 ** 9)]":                                                                                    overBudget,
		"{Plain() for n in range(5000)}":                                                                                         overBudget,
		"[namedtuple('A', 'a b c') for n in range(10 ** 9)]":                                                                     overBudget,
		"Enum('A', [f'a{n}' for n in range(20000)])":                                                                             overBudget,
		"namedtuple('A', [f'a{n}' for n in range(300)])":                                                                         "A has too many fields",
		local + "while True: dataclass(A, unsafe_hash=True)":                                                                     overBudget,
		local + "for n in range(10 ** 9): setattr(A, str(n), n)":                                                                 overBudget,
		local + "while True:\n class A(A): pass":                                                                                 "class A inherits from too many",
		local + "A.__call__ = A()\nA()()":                                                                                        "RecursionError",
		local + "A.__len__ = A.__call__ = A()\nlen(A())":                                                                         "RecursionError",
		local + "A.__getattr__ = lambda self, name: self.other; A().x":                                                           "RecursionError",
		local + "A.__getitem__ = lambda self, n: n; list(A())":                                                                   overBudget,
		local + "A.__hash__ = lambda self: 1; A.__eq__ = lambda a, b: False; {A() for n in range(5000)}":                         overBudget,
		local + "A.__hash__ = lambda self: 1; A.__eq__ = lambda a, b: True; s = {0}\nwhile True: x = A(); s.add(x); s.remove(x)": overBudget,
		shared + "x == y":         overBudget,
		shared + "x < y":          overBudget,
		shared + "str(x)":         overBudget,
		shared + "hash(x)":        overBudget,
		shared + "asdict(x)":      overBudget,
		deep + "x == y":           "RecursionError",
		deep + "str(x)":           "RecursionError",
		deep + "copy.deepcopy(x)": "RecursionError",
	} {
		t.Run(body, func(t *testing.T) { checkRunaway(t, classPrelude, body, want) })
	}
}

// These programs run in Python, or fail there in other words.
func TestWhatClassesCannotDoIsAnErrorOnItsLine(t *testing.T) {
	const shared = "class A:\n n, seen = 0, []\nONE = A()\n"
	for source, want := range map[string]string{
		shared + handler("A.n += 1"):                    "A.n cannot be changed: class attributes are constants",
		shared + handler("del A.n"):                     "A.n cannot be changed",
		shared + handler("A().seen.append(1)"):          frozenText,
		shared + handler("ONE.n = 1"):                   frozenText,
		handler("Role.A.note = 1"):                      frozenText,
		handler("vars(self)['x'] = 1"):                  "RuntimeError: this value cannot be changed",
		handler("class A(list): pass"):                  "a class that inherits from list must be defined at the top level",
		handler("Plain().__class__ = Pair"):             "__class__ cannot be assigned",
		"Plain.__del__ = len":                           "__del__ is not supported",
		"class A(bool): pass":                           "TypeError: a class cannot inherit from <class 'bool'>",
		"class A(metaclass=type): pass":                 "the only metaclass is ABCMeta",
		"class A(Enum, Row): pass":                      "the bases of A cannot be combined",
		"class A(Row, Pair): pass":                      "the bases of A cannot be combined",
		"class A(list, dict): pass":                     "the bases of A cannot be combined",
		"class A(Row): __bool__ = len":                  "the named tuple A cannot have __bool__",
		"class A(Enum): _ignore_ = 'x'":                 "_ignore_ is not supported",
		"class B(Plain): pass\nclass A(Plain, B): pass": "TypeError: Cannot create a consistent method resolution order",
		"Plain.__hash__ = lambda self: 1\nPlain.__eq__ = lambda a, b: d.clear(); d = {Plain(): 1}; del d[Plain()]": "RuntimeError: this value cannot be changed",
	} {
		source = classPrelude + source
		want = fmt.Sprintf("line %d: %s", 1+strings.Count(source, "\n"), want)
		if _, err := run(source, Options{}); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%s\n got %v\nwant %s", source, err, want)
		}
	}
}

func TestAStepCostsTheSameWhicheverRanBefore(t *testing.T) {
	p, err := load(classPrelude+"ZERO = Pair(0, 0)", Options{})
	if err != nil {
		t.Fatal(err)
	}
	var spent [2]int64
	for n := range spent {
		p.Reset()
		if err := starlark.NewSet(0).Insert(p.Globals()["ZERO"]); err != nil { // as when a field is decoded
			t.Fatal(err)
		}
		spent[n] = p.Spent()
	}
	if spent[0] != spent[1] {
		t.Errorf("spent %v", spent)
	}
}

func TestAProtocolDoesNotHideAnotherBase(t *testing.T) {
	p, err := load("import typing\nclass A(typing.Protocol, typing.NamedTuple): x: int\nprint(A(1))", Options{})
	if err != nil || p.printed[0] != "A(x=1)" {
		t.Errorf("got %v, %v", p.printed, err)
	}
}
