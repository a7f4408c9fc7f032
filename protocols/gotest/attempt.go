package gotest

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/gotest/internal/check"
	"quorumlab/protocols/gotest/internal/guest/event"
	"quorumlab/protocols/gotest/internal/tracer"
	"quorumlab/protocols/internal/record"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/outcome"
)

// An attempt is one run of one test, examined.
type attempt struct {
	*process
	name    string
	seed    uint64
	checker *check.Checker

	last     check.Moment // the last event
	failure  mark         // the first sign that the course's test fails
	stop     mark         // what ended the process, if that was not the test
	spins    []string     // the places of busy loops
	stalls   []string     // the places of sends that were delayed
	warnings []string     // that the course's code printed
	skipped  bool

	coursePassed bool
	outcome      outcome.Kind
	finding      *check.Finding
	detail       string // stack traces
}

// A mark is an event, with what was printed at that time.
type mark struct {
	check.Moment
	event.Event
	printed []string
}

func (m *mark) happened() bool { return m.Moment.Event != 0 }

func (t *tester) try(ctx context.Context, name string, seed uint64) (*attempt, error) {
	p, err := t.execute(ctx, seed, "-test.v", "-test.timeout=0", "-test.run=^"+name+"$")
	if err != nil {
		return nil, err
	}
	a := t.examine(p)
	a.name, a.seed = name, seed
	return a, nil
}

// printWindow is how long before a failure a line is taken to be about it.
const printWindow = 100 * time.Microsecond

// examine reads a process's events up to its exit, and decides the outcome.
func (t *tester) examine(p *process) *attempt {
	a := &attempt{process: p, checker: check.New()}
	var printed []string
	var printedAt time.Duration
	exited := false
	for number, e := range event.All(p.events) {
		if exited && e.Kind != event.Deadlocked {
			continue
		}
		a.checker.Step(number, e)
		if a.last = (check.Moment{Event: number, At: e.At}); e.At-printedAt > printWindow {
			printed = printed[:0]
		}
		switch e.Kind {
		case event.Printed:
			printed, printedAt = append(printed, e.Text), e.At
			if isWarning(e) && len(a.warnings) < warningsMax {
				addOnce(&a.warnings, sentence(strings.TrimSpace(e.Text)))
			}
			a.skipped = a.skipped || strings.HasPrefix(e.Text, "--- SKIP: ")
		case event.Stalled:
			addOnce(&a.stalls, e.Text)
		case event.Spun:
			a.spins = append(a.spins, e.Text)
		case event.Failed, event.Exited:
			exited = e.Kind == event.Exited
			if a.coursePassed = e.OK && !a.failure.happened(); !e.OK && !a.failure.happened() {
				a.failure = mark{a.last, *e, slices.Clone(printed)}
			}
		case event.Died, event.TimedOut, event.Deadlocked:
			a.stop = mark{Moment: a.last, Event: *e}
		}
	}
	a.decide(t)
	a.blameLowerCase()
	return a
}

const warningsMax = 3

// isWarning reports whether a printed line is one by which labgob or the test warns of a bug, and goes on.
func isWarning(e *event.Event) bool {
	fromTest := e.Host == event.Test && strings.HasPrefix(e.Text, "warning: ") && !strings.Contains(e.Text, "only one CPU")
	return fromTest || strings.HasPrefix(e.Text, "labgob error: ") || strings.HasPrefix(e.Text, "labgob warning: ")
}

// blameLowerCase replaces the advice if a field was lost on the way, since code that is right then takes wrong steps.
func (a *attempt) blameLowerCase() {
	i := slices.IndexFunc(a.warnings, func(w string) bool { return strings.Contains(w, "lower-case field") })
	if i >= 0 && a.finding != nil {
		a.finding.Place, a.finding.Hint = "", "Begin with this, since gob skips a field unless its name has a capital letter: "+a.warnings[i]
	}
}

func (a *attempt) decide(t *tester) {
	a.outcome = outcome.Failed
	if wrong := a.checker.First(a.coursePassed); wrong != nil && !t.NoChecks && a.isFirst(wrong.Moment) {
		a.finding = wrong
		return
	}
	switch {
	case a.stop.Kind == event.Deadlocked && !(t.NoChecks && a.coursePassed):
		a.explainDeadlock()
	case a.panicked():
		a.explainPanic()
	case a.failure.happened():
	case a.stop.Kind == event.TimedOut:
		a.explainTimeout()
	case a.skipped:
		a.outcome = outcome.NotChecked
	case a.coursePassed:
		a.outcome = outcome.Passed
	default:
		a.outcome = outcome.NotChecked
		a.explainLimit(t.CPULimit)
	}
}

// panicked reports whether a panic is what failed the test. One in the test's own goroutine makes it fail a moment before.
func (a *attempt) panicked() bool {
	return a.stop.Kind == event.Died && a.isPanic() && (!a.failure.happened() || a.failure.Moment.At+printWindow > a.stop.Moment.At)
}

// isFirst reports whether a moment comes before the course's test fails. Whatever follows may be a result of its cleaning up.
func (a *attempt) isFirst(m check.Moment) bool {
	return !a.failure.happened() || m.Event < a.failure.Moment.Event
}

// notes returns the course's warnings, and what the hooks did to the run that its reader should know.
func (a *attempt) notes() (notes []string) {
	for _, warning := range a.warnings {
		notes = append(notes, "The course's code printed: "+warning)
	}
	for _, place := range a.spins {
		if a.finding == nil || a.finding.Place != place {
			notes = append(notes, "The loop at "+engine.Plain(place)+" never waits, so in real time it uses a whole core. Here it was made to "+
				"sleep. Add a sleep, or wait on a channel or a sync.Cond.")
		}
	}
	if a.outcome == outcome.Failed && a.finding == nil && len(a.stalls) > 0 {
		places := engine.Plain(strings.Join(slices.Sorted(slices.Values(a.stalls)), ", "))
		notes = append(notes, "With an even seed, a goroutine is sometimes paused before it sends on a channel, as on a busy machine. "+
			"If only even seeds fail, look for a race or a missed wakeup around "+places+".")
	}
	return notes
}

// output returns what the run printed.
func (a *attempt) output() string {
	var b strings.Builder
	for number, e := range event.All(a.events) {
		if e.Kind == event.Printed && number <= a.last.Event {
			b.WriteString(e.Text)
		}
	}
	return recording.PlainLines(b.String() + a.stderr)
}

// symptom says what the course's test made of the run.
func (a *attempt) symptom() string {
	switch {
	case a.skipped:
		return "The test skipped itself."
	case a.coursePassed && a.finding != nil && a.finding.Says != "":
		return "The course's test passed, although this run was unsafe."
	case a.coursePassed:
		return "The course's test passed."
	case a.panicked():
		return fmt.Sprintf("The course's test ended at %s with %s", seconds(a.stop.Moment.At), sentence(a.panicMessage()))
	case a.failure.happened():
		return fmt.Sprintf("The course's test failed at %s: %s", seconds(a.failure.Moment.At), sentence(a.failure.message()))
	case a.stop.Kind == event.Deadlocked || a.stop.Kind == event.TimedOut:
		return "The course's test would hang until go test's timeout."
	}
	return "The course's test did not finish."
}

// message returns the line with which a test failed. Since 2025 the tester prints it first, and the lines of its callers after it.
func (m *mark) message() string {
	all := strings.Join(m.printed, "")
	text := ""
	if _, after, ok := strings.CutLast(all, "Fatal: "); ok {
		text, _, _ = strings.Cut(after, "\n")
	} else if len(m.printed) > 0 {
		text = m.printed[len(m.printed)-1]
	}
	return cmp.Or(tracer.WithoutTime(strings.Join(strings.Fields(text), " ")), "it gave no reason")
}

const symptomBytesMax = 300

func sentence(text string) string {
	return strings.TrimRight(engine.Plain(recording.Clip(text, symptomBytesMax)), ".") + "."
}

func seconds(at time.Duration) string { return recording.Seconds(engine.Time(at.Microseconds())) }

// publish reports the run, with a recording that ends where it went wrong.
func (a *attempt) publish() *Run {
	r := &Run{Seed: a.seed, CoursePassed: a.coursePassed, Symptom: a.symptom(), Output: a.output()}
	f, last := a.finding, cmp.Or(a.failure.Moment, a.last)
	var why []check.Citation
	if f != nil {
		last, why = f.Moment, f.Why
	}
	run, citations := tracer.Trace(a.events, a.checker, last.Event, why)
	run.Name, run.Seed = a.name, a.seed

	var recorded *trace.Finding
	switch {
	case f != nil:
		r.Finding = &Finding{Kind: f.Kind, Seconds: math.Floor(f.At.Seconds()*1000) / 1000, Text: engine.Plain(f.Text), Place: engine.Plain(f.Place),
			Rule: f.Says, Lesson: f.Lesson, Hint: engine.Plain(f.Hint), Detail: recording.PlainLines(a.detail)}
		for _, c := range citations {
			r.Finding.Why = append(r.Finding.Why, seconds(run.Steps[run.Step(c)].At)+" "+engine.Plain(c.Text))
		}
		recorded = &trace.Finding{Kind: f.Kind, Text: f.Text, Hint: f.Hint, Rule: f.Says, Lesson: f.Lesson, Symptom: r.Symptom + " The recording stops at this step.", Detail: a.detail,
			Evidence: citations}
	case a.skipped:
		recorded = &trace.Finding{Kind: "test skipped", Text: "the test skipped itself"}
	case !a.coursePassed:
		recorded = &trace.Finding{Kind: "the course's test failed", Text: a.failure.message(), Hint: strings.Join(a.notes(), " ")}
	}
	if a.outcome == outcome.NotChecked {
		recorded.Severity = trace.NotChecked
	}
	if len(run.Nodes) > 0 {
		r.Recording, _ = record.Text(run, recorded)
	}
	return r
}
