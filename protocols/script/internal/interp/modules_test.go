package interp

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/script/internal/python"
)

func TestTheParserKnowsExactlyTheLibrary(t *testing.T) {
	if names := slices.Sorted(maps.Keys(modules)); !slices.Equal(names, python.Modules()) {
		t.Errorf("interp has %v, python has %v", names, python.Modules())
	}
	for name, m := range modules {
		if names := slices.Sorted(maps.Keys(m.members)); !slices.Equal(names, python.Members(name)) {
			t.Errorf("%s: interp has %v, python has %v", name, names, python.Members(name))
		}
	}
}

func TestOnlyImportsThatAreUsedMustExist(t *testing.T) {
	for source, want := range map[string]string{
		"import time, os.path as p\nfrom uuid import *\ndef f(time): return time": "<nil>",
		"from random import gauss\nx: gauss = 1":                                  "<nil>",
		"from simulator import print\nprint(1)":                                   "<nil>",
		"pass\nimport time\ndef f(): time.sleep(1)":                               "line 2: the module 'time' is not available; to wait or to time out, call set_timer()",
		"def f():\n from threading import Lock as L\n return L()":                 "line 2: the module 'threading' is not available; a handler runs alone",
		"from numpy import sum\nsum([])":                                          "line 1: the module 'numpy' is not available; a program is one file",
		"from . import x\nx":                                                      "line 1: the module '.' is not available",
		"import randm\nrandm":                                                     "line 1: the module 'randm' is not available; did you mean 'random'?",
		"import random as r\ndef f(): r.randInt(1, 2)":                            "line 2: 'random.randInt' is not available; did you mean 'randint'?",
		"def f(): random.random()":                                                "line 1: name 'random' is not defined; add the line: import random",
		"import random\ndef f(random): random.other":                              "<nil>",
	} {
		if _, err := load(source, Options{}); !strings.HasPrefix(fmt.Sprint(err), want) {
			t.Errorf("%s\n got %v\nwant %s", source, err, want)
		}
	}
}

func TestASeedThatCannotReachAHandlerIsAnErrorThere(t *testing.T) {
	for _, c := range []struct{ top, body, want string }{
		{"random.seed(1)", "random.random()", "line 6: random.seed() on line 2 has no effect here"},
		{"from random import seed; seed(1)", "random.choice('ab')", "line 6: random.seed() on line 2"},
		{"R = random.Random(1)", "R.random()", "line 6: a global Random with a seed cannot advance"},
		{"random.seed(2)", "random.seed(1); assert random.random() == 0.13436424411240122", "<nil>"},
	} {
		_, err := run("import random\n"+c.top+"\n"+handler("try:\n "+c.body+"\nexcept AssertionError: raise\nexcept: pass"), Options{})
		if got := fmt.Sprint(err); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: got %s, want %s", c.top, got, c.want)
		}
	}
}

func TestRandomDrawsFromTheHostUnlessSeeded(t *testing.T) {
	var draws []uint64
	draw := func(n uint64) (uint64, error) { draws = append(draws, n); return n / 2, nil }
	p, err := run("import random\nrandom.seed()\nR = random.Random()\n"+handler(`print(random.randint(150, 300), random.random())
print(R.choice("abc"), random.sample(range(10 ** 9), 2), random.choice([7]))
print(random.Random(1).random())`), Options{Draw: draw})
	if got, want := strings.Join(p.printed, " | "), "225 0.5 | b [500000000, 499999999] 7 | 0.13436424411240122"; err != nil || got != want {
		t.Errorf("got %s, %v; want %s", got, err, want)
	}
	if want := []uint64{151, 1 << 53, 3, 1e9, 1e9 - 1}; !slices.Equal(draws, want) {
		t.Errorf("drew below %v, want %v", draws, want)
	}
}

func TestTheLibrarysRunawaysEndOnTheirLineInLittleMemory(t *testing.T) {
	const imports = `import bisect, copy, functools, heapq, json, logging, math, operator, random, statistics
from collections import *
from itertools import *
`
	for body, want := range map[string]string{
		"deque(range(10 ** 9))":                                                      overBudget,
		"deque([1]) * 10 ** 9":                                                       overBudget,
		"q = deque()\nwhile True: q.appendleft(1)":                                   overBudget,
		"q = deque([1])\nwhile True: q += q":                                         overBudget,
		"q = deque(range(9999))\nwhile 1: q.rotate(4999)":                            overBudget,
		"q = deque(range(9999))\nwhile 1: q.reverse()":                               overBudget,
		"d = defaultdict(dict)\nfor n in count(): d[n]":                              overBudget,
		"list(Counter(a=10 ** 9).elements())":                                        overBudget,
		"c = Counter(range(5000))\nwhile True: str(c)":                               overBudget,
		"c = Counter(range(5000))\nwhile True: c == +c":                              overBudget,
		"d = dict.fromkeys(range(9999))\nwhile True: iter(d.items())":                overBudget,
		"d = OrderedDict.fromkeys(range(9999))\nwhile True: d.move_to_end(1, False)": overBudget,
		"f = frozenset(n << 32 for n in range(500))\nd = {f: 1}\nwhile True: d[f]":   overBudget,
		"{(n << 32, True) for n in range(20000)}":                                    overBudget,
		"f = frozenset()\nwhile True: f = frozenset([f, (f,)])":                      "ValueError: a dict key",
		"t = (1,)\nfor n in range(50): t = (t, t)\nt is t":                           overBudget,
		"t = (1,)\nfor n in range(50): t = (t, t)\ncopy.deepcopy(t)":                 overBudget,
		"t = int\nwhile True: t |= t":                                                overBudget,
		"t = int\nfor n in range(50): t = dict[t, t]\nstr(t)":                        overBudget,
		"f = len\nfor n in range(9999): f = functools.partial(f)\nf('')":             "RecursionError",
		"d = defaultdict(lambda: d[0]); d[0]":                                        "RecursionError",
		"x = []\nfor n in range(9999): x = [x]\ncopy.deepcopy(x)":                    "RecursionError",
		"x = []\nfor n in range(9999): x = chain(x)\nlist(x)":                        "RecursionError",
		"json.dumps({1}, default=lambda x: x)":                                       "RecursionError",
		"json.loads('[' * 9999)":                                                     "RecursionError",
		sharedList + "json.dumps(x)":                                                 overBudget,
		"json.dumps([[1]], indent=10 ** 9)":                                          overBudget,
		"list(count())":                                                              overBudget,
		"list(cycle([1]))":                                                           overBudget,
		"list(chain.from_iterable(repeat([])))":                                      overBudget,
		"next(islice(count(), 10 ** 9, None))":                                       overBudget,
		"list(groupby(repeat(1)))":                                                   overBudget,
		"product([1], repeat=10 ** 9)":                                               overBudget,
		"list(product(*[range(9)] * 30, []))":                                        overBudget,
		"list(permutations(range(9999)))":                                            overBudget,
		"list(combinations(range(99), 50))":                                          overBudget,
		"list(heapq.merge(*[count()] * 9999))":                                       overBudget,
		"h = []\nwhile True: heapq.heappush(h, -len(h))":                             overBudget,
		"h = []\nwhile True: bisect.insort_left(h, 0)":                               overBudget,
		"math.factorial(10 ** 9)":                                                    "OverflowError",
		"math.comb(10 ** 9, 10 ** 8)":                                                "OverflowError",
		"while True: math.log(1.4, 3.1)":                                             overBudget,
		"while True: math.exp(0.3)":                                                  overBudget,
		"while True: statistics.mean([1e300, 1e-300])":                               overBudget,
		"while True: math.fsum([1e300, 1e-300] * 99)":                                overBudget,
		"while True: math.isqrt(2 ** 1000)":                                          overBudget,
		"while True: random.Random('a').random()":                                    overBudget,
		"random.Random(1).getrandbits(10 ** 9)":                                      "OverflowError",
		"random.Random(1).choices([1], k=10 ** 9)":                                   overBudget,
		"random.Random(1).sample(range(10 ** 9), 10 ** 8)":                           overBudget,
	} {
		t.Run(body, func(t *testing.T) { checkRunaway(t, imports, body, want) })
	}
}

func TestLoggingPrintsAndSurvivesABadFormat(t *testing.T) {
	p, err := load(`import logging
log = logging.getLogger("n1")
log.debug("term %d of %s", 1, "n1")
logging.warning("100%")
log.info("term", 1)
print("after")`, Options{})
	got := strings.Join(p.printed, " | ")
	if want := "term 1 of n1 | 100% | cannot format the log message 'term': TypeError"; err != nil || !strings.HasPrefix(got, want) || len(p.printed) != 4 {
		t.Errorf("got %s, %v", got, err)
	}
}
