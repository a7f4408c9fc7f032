package stagetest

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// A Run is a sandbox's run and its answer, for a test to compare with what it finds in another way.
type Run struct {
	*engine.Answer
	Recording *sim.Recording
	Settled   bool // the last action has had the sandbox's time to play out, so the page would show the end card
	// Patience is how long a healthy operation can take, if that is more than half of the sandbox's Settle. A test may set it.
	Patience engine.Duration

	t     *testing.T
	setup string // the settings
}

// Counter returns a counter by its name. The value of one that counts harm is filled in, as on the page.
func (r *Run) Counter(name string) engine.Counter {
	r.t.Helper()
	harms := map[string][]engine.Harm{"lost-writes": r.Lost, "duplicate-writes": r.Duplicated, "stale-reads": r.Stale}
	for _, c := range r.Counters {
		if c.Name == name {
			filled := *c
			if c.Harm != "" {
				filled.Value = strconv.Itoa(len(harms[c.Harm]))
			}
			return filled
		}
	}
	r.t.Fatalf("there is no counter %q", name)
	return engine.Counter{}
}

// Expect checks a counter's value, apart from a leading $. want is a number, a text or a duration.
func (r *Run) Expect(name string, want any) {
	r.t.Helper()
	if d, ok := want.(engine.Duration); ok {
		want = d.Rounded()
	}
	if got, want := r.Counter(name).Value, engine.Sprint("%", want); got != want && got != "$"+want {
		r.Errorf("%s is %s; the test counts %s", name, got, want)
	}
}

// Errorf fails the test, and prints the run's actions and its card.
func (r *Run) Errorf(format string, args ...any) {
	r.t.Helper()
	r.t.Errorf("%s\n%v", fmt.Sprintf(format, args...), r)
}

// String returns the settings, the actions after the setup, the counters and the card.
func (r *Run) String() string {
	var b strings.Builder
	b.WriteString(r.setup)
	for _, a := range r.Recording.Actions() {
		if a.At.At >= max(1, engine.Time(r.Recording.Head().Protocol().Sandbox.Warmup)) {
			fmt.Fprintf(&b, " | %v %s", engine.Duration(a.At.At), sim.Line(a.Action))
		}
	}
	fmt.Fprintf(&b, "\nat %v:", engine.Duration(r.Now))
	for _, c := range r.Counters {
		c := r.Counter(c.Name)
		fmt.Fprintf(&b, " %s;", words(c.Name, c.Value, c.Note))
	}
	fmt.Fprintf(&b, "\n[%v] %s: %s. %s", r.Verdict, r.Label, r.Title, r.Detail)
	for _, why := range r.Why {
		fmt.Fprintf(&b, "\n  %v %s", engine.Duration(why.Moment.At), cmp.Or(why.Text, r.action(why.Moment)))
	}
	return b.String()
}

// action returns the line of the action or the command at a moment.
func (r *Run) action(m engine.Moment) string {
	for _, op := range r.Recording.Head().Ops() {
		if int64(op.Call) == m.Event {
			return "command " + op.Client.String() + " " + engine.Print(op.In)
		}
	}
	return m.Text
}
