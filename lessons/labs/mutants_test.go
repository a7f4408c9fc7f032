package labs_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/script"
	"quorumlab/protocols/script/lab"
)

var (
	every   = flag.Int("every", 20, "grade one in this many mutants")
	effort  = flag.Int("effort", 0, "check the harmless mutants again, with this many times the effort")
	rewrite = flag.Bool("rewrite", false, "grade all mutants, and list those with full marks in solutions/harmless.txt")
)

const harmlessHead = "# The mutants of reference.py that get full marks. See \"Test a built-in lab\" in web/docs/contributors/testing-lessons.md.\n"

// TestMutantsLosePoints requires that every mutant of a reference solution loses points, unless it is listed as harmless.
func TestMutantsLosePoints(t *testing.T) {
	for _, dir := range folders(t) {
		t.Run(dir, func(t *testing.T) {
			t.Parallel()
			l, all, listed := checks(t, dir), mutants(read(t, dir, "solutions", "reference.py")), harmless(t, dir)
			var survivors []string
			for i, m := range all {
				if !*rewrite && (i%*every != 0 || slices.Contains(listed, m.name)) {
					continue
				}
				if r := firstNotPassed(l, m.code); r == nil {
					survivors = append(survivors, m.name+"\n")
				} else if r.Check.Secret {
					t.Errorf("only the secret seeds catch %s\n%s", m.name, describe(*r))
				} else {
					testExplained(t, r)
				}
			}
			if *rewrite {
				t.Logf("%d of %d mutants get full marks", len(survivors), len(all))
				if err := os.WriteFile(filepath.Join(dir, "solutions", "harmless.txt"), []byte(harmlessHead+strings.Join(survivors, "")), 0o666); err != nil {
					t.Fatal(err)
				}
				return
			}
			for _, name := range survivors {
				t.Errorf("full marks for %s", name)
			}
			for _, name := range listed {
				if !slices.ContainsFunc(all, func(m mutant) bool { return m.name == name }) {
					t.Errorf("harmless.txt lists a mutant that no longer exists: %s", name)
				}
			}
		})
	}
}

// TestHarmlessMutantsAreCorrect looks much harder for a failing run of each mutant that gets full marks. It also checks the reference
// solution, so that a check which is wrong once in a thousand runs shows up as such.
func TestHarmlessMutantsAreCorrect(t *testing.T) {
	if *effort == 0 {
		t.Skip("make test-seeds runs it with -effort 100")
	}
	for _, dir := range folders(t) {
		t.Run(dir, func(t *testing.T) {
			t.Parallel()
			reference := read(t, dir, "solutions", "reference.py")
			hard, listed := harder(t, checks(t, dir), reference), harmless(t, dir)
			candidates := slices.DeleteFunc(mutants(reference), func(m mutant) bool { return !slices.Contains(listed, m.name) })
			for i, m := range append([]mutant{{code: reference, name: "the reference"}}, candidates...) {
				t.Run(strconv.Itoa(i), func(t *testing.T) {
					t.Parallel()
					if r := firstNotPassed(hard, m.code); r != nil {
						t.Errorf("%s\nis shown wrong after %d seeds, by %s\n%s", m.name, r.Seeds, describe(*r), r.Replay)
					}
				})
			}
		})
	}
}

func harmless(t testing.TB, dir string) []string {
	text, err := os.ReadFile(filepath.Join(dir, "solutions", "harmless.txt"))
	if err != nil && !*rewrite {
		t.Fatal(err)
	}
	return slices.DeleteFunc(strings.Split(string(text), "\n"), func(line string) bool { return line == "" || line[0] == '#' })
}

var searchLimit = regexp.MustCompile(`(?m)^(?:depth|states) \d+\n`)

// harder returns a lab with effort times as many seeds. Its searches for bugs have no depth limit, and stop after effort times as many
// states as they take with the reference solution, or at a million.
func harder(t *testing.T, l *lab.Lab, reference string) *lab.Lab {
	hard := *l
	hard.Checks = nil
	for _, c := range l.Checks {
		for _, part := range append([]lab.Check{c}, c.Also...) {
			if c.Secret {
				break
			}
			part.Name, part.Also = fmt.Sprintf("%s (line %d)", c.Name, part.Line), nil
			if last := len(part.Stages) - 1; last >= 0 && !strings.Contains("\n"+part.Stages[last], "\nuntil ") {
				states := min(*effort*statesOf(t, l, part, reference), 1_000_000)
				part.Stages = append(slices.Clone(part.Stages[:last]), searchLimit.ReplaceAllString(part.Stages[last], "")+fmt.Sprintf("states %d\n", states))
			}
			part.Seeds *= *effort
			hard.Checks = append(hard.Checks, part)
		}
	}
	return &hard
}

func statesOf(t *testing.T, l *lab.Lab, search lab.Check, program string) int {
	gate, only := l.Checks[0], *l
	gate.Also = nil
	only.Checks = []lab.Check{gate, search}
	g := only.Grade(program, secret, script.Lookup(nil))
	if g.Finish(); g.Results[1].Status != lab.Passed {
		t.Fatal(describe(g.Results[1]))
	}
	return g.Results[1].States
}
