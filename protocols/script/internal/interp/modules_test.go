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

func TestRandomDrawsFromTheHostUnlessSeededInTheSameStep(t *testing.T) {
	var draws []uint64
	draw := func(n uint64) (uint64, error) { draws = append(draws, n); return n / 2, nil }
	p, err := run("import random\nrandom.seed(1)\nR = random.Random(1)\n"+handler(`print(random.randint(150, 300), random.random())
print(R.choice("abc"), random.sample(range(10 ** 9), 2), random.choice([7]))
random.seed(1)
print(random.random())`), Options{Draw: draw})
	if got, want := strings.Join(p.printed, " | "), "225 0.5 | b [500000000, 499999999] 7 | 0.13436424411240122"; err != nil || got != want {
		t.Errorf("got %s, %v; want %s", got, err, want)
	}
	if want := []uint64{151, 1 << 53, 3, 1e9, 1e9 - 1}; !slices.Equal(draws, want) {
		t.Errorf("drew below %v, want %v", draws, want)
	}
}
