package program

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"time"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/gotest"
	"quorumlab/protocols/outcome"
	"quorumlab/server/lesson"
)

// A gotestReport is a result, with the files that were saved.
type gotestReport struct {
	*gotest.Result
	Tests []*reportedTest `json:"tests"`

	flags   *gotestFlags
	command string // the words before the arguments
	lessons fs.FS
}

type reportedTest struct {
	gotest.TestResult
	Page      string `json:"page,omitempty"`
	Recording string `json:"recording,omitempty"`
	Output    string `json:"output,omitempty"`
	Repeat    string `json:"repeat,omitempty"` // the whole command
}

func (m *Main) newGotestReport(f *gotestFlags, result *gotest.Result) *gotestReport {
	r := &gotestReport{Result: result, flags: f, command: m.Name + " gotest", lessons: m.Lessons}
	for _, test := range result.Tests {
		t := &reportedTest{TestResult: test}
		if t.Run != nil {
			t.Repeat = r.command + " " + f.Repeat(t.Name, t.Run.Seed)
		}
		r.Tests = append(r.Tests, t)
	}
	if f.timeout != "" {
		r.Notes = append(r.Notes, "-timeout has no effect here: a test ends after ten minutes of virtual time, or at -cpu-limit.")
	}
	if f.verbose && len(r.groups()) == 0 {
		r.Notes = append(r.Notes, "To see the output of a run that passes, select one test with -run, and add -seed.")
	}
	return r
}

// groups returns the tests that have a run, grouped by their finding's kind and line. Failures come first. Only the first test of a
// group is shown in full, and gets a page.
func (r *gotestReport) groups() (groups [][]*reportedTest) {
	for _, kind := range []outcome.Kind{outcome.Failed, outcome.NotChecked, outcome.Passed} {
		for _, t := range r.Tests {
			if t.Outcome != kind || t.Run == nil {
				continue
			}
			if i := slices.IndexFunc(groups, func(g []*reportedTest) bool { return t.resembles(g[0]) }); i >= 0 {
				groups[i] = append(groups[i], t)
			} else {
				groups = append(groups, []*reportedTest{t})
			}
		}
	}
	return groups
}

func (t *reportedTest) resembles(other *reportedTest) bool {
	a, b := t.Run.Finding, other.Run.Finding
	if a == nil || b == nil {
		return a == b && t.Outcome == other.Outcome
	}
	return a.Kind == b.Kind && a.Place == b.Place
}

func (r *gotestReport) text() string {
	var b strings.Builder
	groups := r.groups()
	for _, group := range groups { // output can be long, so it comes before all findings
		if t := group[0]; r.flags.verbose {
			fmt.Fprintf(&b, "Output of %s:\n%s\n\n", t.title(), strings.TrimRight(t.Run.Output, "\n"))
		}
	}
	for _, group := range groups {
		if group[0].Outcome != outcome.Passed {
			fmt.Fprintf(&b, "%s: %s\n", heading(group[0].Outcome), group[0].title())
			r.writeRun(&b, group[0])
			b.WriteString("\n")
			group[0].writeFiles(&b)
			writeSimilar(&b, group[1:])
			b.WriteString("\n")
		}
	}
	r.writeSummary(&b)
	if len(groups) == 1 && groups[0][0].Outcome == outcome.Passed {
		groups[0][0].writeFiles(&b)
	}
	return b.String()
}

func (t *reportedTest) title() string { return fmt.Sprintf("%s, seed %d", t.Name, t.Run.Seed) }

// writeRun writes the first wrong step, and then the test's own symptom.
func (r *gotestReport) writeRun(b *strings.Builder, t *reportedTest) {
	if f := t.Run.Finding; f != nil {
		writeFacts(b, f.Kind, f.Text)
		writeEvidence(b, f.Why, f.Detail)
		if f.Hint != "" || f.Rule != "" {
			b.WriteString("\n")
		}
		if t.Outcome == outcome.Failed {
			writeLabeled(b, "What to change:", f.Hint)
		} else {
			writeLabeled(b, "This is no verdict on the code.", f.Hint)
		}
		writeLabeled(b, "Rule:", f.Rule)
		writeLabeled(b, "Lesson:", r.describeLesson(f.Lesson))
	}
	b.WriteString("\n")
	if t.Outcome == outcome.Failed && t.Run.CoursePassed {
		b.WriteString("WARNING: ")
	}
	fmt.Fprintln(b, t.Run.Symptom)
}

// describeLesson gives a lesson's title, and says how to open it. It returns "" if there is no such lesson.
func (r *gotestReport) describeLesson(name string) string {
	var head lesson.Head
	if lesson.ReadDocument(r.lessons, name+"/lesson.md", &head); head.Title.Source == "" {
		return ""
	}
	return fmt.Sprintf("%q. Run `quorumlab serve`, then open http://localhost:8080/lessons/%s", head.Title.Source, name)
}

func (t *reportedTest) writeFiles(b *strings.Builder) {
	writeLabeled(b, "open:  ", t.Page)
	writeLabeled(b, "saved: ", t.Recording)
	writeLabeled(b, "output:", t.Output)
	writeLabeled(b, "repeat:", t.Repeat)
}

func writeSimilar(b *strings.Builder, tests []*reportedTest) {
	switch {
	case len(tests) == 0:
	case tests[0].Run.Finding != nil:
		b.WriteString("\nThe same finding in:\n")
	default:
		fmt.Fprintf(b, "\nAlso %s:\n", tests[0].Outcome)
	}
	for _, t := range tests {
		fmt.Fprintf(b, "  %s. %s\n", t.title(), t.Run.Symptom)
	}
}

// A tally counts tests by their outcome.
type tally struct {
	failed, notChecked, passed, notReached int
	seeds                                  int // the most that any test ran with
}

func (r *gotestReport) tally() (n tally) {
	for _, t := range r.Tests {
		seeds := t.Passed + 1
		switch {
		case t.Outcome == outcome.Passed:
			n.passed, seeds = n.passed+1, t.Passed
		case t.Outcome == outcome.Failed:
			n.failed++
		case t.Run != nil:
			n.notChecked++
		default:
			n.notReached++
		}
		n.seeds = max(n.seeds, seeds)
	}
	return n
}

func (r *gotestReport) seeds() string {
	if n := r.tally().seeds; n > 1 {
		return fmt.Sprintf("seeds %d to %d", r.FirstSeed, r.FirstSeed+uint64(n)-1)
	}
	return fmt.Sprintf("seed %d", r.FirstSeed)
}

func (r *gotestReport) writeSummary(b *strings.Builder) {
	n := r.tally()
	fmt.Fprintf(b, "%s: %s\n", heading(r.Outcome), r.verdict(n))
	for _, sentence := range slices.Concat(r.Unchecked, r.Notes) {
		fmt.Fprintln(b, sentence)
	}
	if n.failed == 0 {
		virtual := time.Duration(r.VirtualSeconds * float64(time.Second)).Round(time.Second / 10)
		fmt.Fprintf(b, "The runs took %.2fs of CPU time for %s of virtual time.\n", r.CPUSeconds, virtual)
		b.WriteString("Data races don't show here, so run `go test -race` too.\n")
	}
	if r.flags.gradescope != "" {
		fmt.Fprintf(b, "%d of %d points: %s\n", n.passed, len(r.Tests), r.flags.gradescope)
	}
}

func (r *gotestReport) verdict(n tally) string {
	tests := say.Count(len(r.Tests), "test", "tests")
	switch {
	case r.Outcome == outcome.Passed:
		return fmt.Sprintf("%s, with %s.", tests, r.seeds())
	case n.passed == len(r.Tests):
		return fmt.Sprintf("the course's tests all passed (%s, with %s), but some rules of Raft could not be checked.", tests, r.seeds())
	}
	var parts []string
	add := func(count int, what string) {
		if count > 0 {
			parts = append(parts, fmt.Sprint(count, " ", what))
		}
	}
	add(n.failed, "failed")
	add(n.notChecked, "not checked")
	stopped := n.failed > 0 && len(r.Tests) > 1 && !r.flags.All
	if stopped {
		add(n.passed, "passed so far")
	} else {
		add(n.passed, "passed")
	}
	add(n.notReached, "not reached")
	text := fmt.Sprintf("%s, with %s: %s.", tests, r.seeds(), strings.Join(parts, ", "))
	if stopped {
		text += " To go on after a failure, add -all."
	}
	return text
}
