package exampletest

import (
	"slices"
	"strings"
	"testing"
)

func TestTheScenarioExamplePassesAndFailsWithTheOutputShown(t *testing.T) {
	t.Parallel()
	blocks := readManual(t)
	example := blocks.code(t, "scenarios.md", "package simtests")
	failure := blocks[1+slices.IndexFunc(blocks, func(b block) bool { return b.code == example })]
	if failure.page != "scenarios.md" {
		t.Fatal("the Go example of scenarios.md is not followed by its output")
	}
	m := newModule(t, "simtests")
	m.write("simtests/wrong_test.go", strings.NewReplacer("is=9", "is=8", "func Test", "func TestWrong").Replace(example))
	out := m.fails("test", "-vet=off", "-v", "./simtests")
	contains(t, out, "--- PASS: TestAWrite", "--- FAIL: TestWrong", "--- FAIL: TestOwn", "lacks your protocol mine")
	for line := range strings.Lines(failure.code) {
		start, _, _ := strings.Cut(line, "…")
		contains(t, out, strings.TrimSpace(start))
	}
}
