package wasm_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/modules"
)

// inStart puts statements into a node's start method. The first is on line 4.
func inStart(body string) string {
	return "class Node:\n    count = 1\n    def start(self):\n        " + strings.ReplaceAll(body, "\n", "\n        ") + "\n"
}

func TestProgramsRunTheSameNativelyAndAsWebAssembly(t *testing.T) {
	wasm, native := start(t, modules.Script), bridge.New([]*engine.Protocol{script.Language()})
	examples, _ := filepath.Glob("../protocols/script/examples/*.py") // the patterns are valid
	files, _ := filepath.Glob("../protocols/script/testdata/programs/*.py")
	if files = append(files, examples...); len(files) < 11 {
		t.Fatalf("expected 11 programs, found %v", files)
	}
	for _, file := range append(files, "../protocols/script/testdata/values.py") {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if want, got := hashes(t, native.Handle, string(text)), hashes(t, wasm.Handle, string(text)); !slices.Equal(got, want) {
			t.Errorf("%s is another run as WebAssembly:\n%.300s\nnatively:\n%.300s", file, got, want)
		}
	}

	nested := func(open, inner, end string, depth int) string {
		return strings.Repeat(open, depth) + inner + strings.Repeat(end, depth)
	}
	recurse := "def f(n):\n    return " + nested("[", "f(n + 1)", "]", 30) + "\n"
	for name, c := range map[string]struct{ text, want string }{
		"endless loop":          {inStart("while True: pass"), `"line":4`},
		"doubling":              {inStart("s = 'x'\nwhile True: s += s"), `"line":5`},
		"huge integer":          {inStart("x = 2\nwhile True: x *= x"), `"line":5`},
		"recursion":             {recurse + inStart("f(0)"), `"line":2`},
		"recursion through key": {"def f(n):\n    return sorted([n], key=lambda x: max([x], key=f))\n" + inStart("f(0)"), `"line":2`},
		"90 nested calls":       {"def f(n):\n    return n and 1 + f(n - 1)\n" + inStart("print('depth', f(90))"), "depth 90"},
		"nested value":          {inStart("x = []\nfor i in range(20000): x = [x]\nprint(x)"), `"line":6`},
		"nested brackets":       {inStart("x = " + nested("(", "1", ")", 20000)), `"line":4`},
		"long operator chain":   {inStart("x = " + strings.Repeat("1+", 20000) + "1"), `"line":4`},
		"long unary chain":      {inStart("x = " + strings.Repeat("-", 20000) + "1"), `"line":4`},
		"long call chain":       {inStart("x = str" + strings.Repeat("()", 20000)), `"line":4`},
		"endless goal":          {inStart("pass") + "def goal_g():\n    while True: pass\n====\ncluster script\nrun until=g\n", `"line":6`},
	} {
		request := []byte("open 1\n" + c.text)
		want, got := string(native.Handle(request)), string(wasm.Handle(request))
		if got != want {
			t.Errorf("%s: as WebAssembly\n%s\nnatively\n%s", name, withoutText(got), withoutText(want))
		}
		if !strings.Contains(withoutText(want), c.want) {
			t.Errorf("%s: expected %s in %s", name, c.want, withoutText(want))
		}
	}
}

// withoutText returns the events and the error of a response.
func withoutText(response string) string {
	var r struct{ Events, Error json.RawMessage }
	if err := json.Unmarshal([]byte(response), &r); err != nil {
		return "no response: " + err.Error()
	}
	return string(r.Events) + string(r.Error)
}
