package inspect

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A Verdict is the outcome of a system's whole run.
type Verdict struct {
	*Results
	Expectations []Expectation
	// Stopped says why the run did not do all that its text says: an invariant was violated, a limit was reached, or a line could not be
	// carried out. Such a run never passes.
	Stopped  string
	Lapses   []string // the parts' invariants that were violated, but that their settings don't guarantee
	Breaches []Breach // one for each lapse
	Routes   []Route
	Chart    Chart

	Refunded int    // charges, at all payment providers
	Backlog  string // says that the consumers are too slow, or is ""

	Unaudited []string // the routes with lasting effects that no audit has read back
}

// A Breach says which part has violated an invariant that its settings don't guarantee.
type Breach struct {
	Part string
	// Loses says that the part has lost writes or messages that it had acknowledged. The other invariants are about the order in which one
	// of its clients sees things, which harms visitors only if a count says so.
	Loses bool
}

func breachOf(p *engine.Protocol, lapse string) Breach {
	var counter string
	for _, invariant := range p.Invariants {
		if invariant.Name == lapse {
			counter = invariant.Counterpart.Counter
		}
	}
	for _, monitor := range p.Monitors {
		if monitor.Name == lapse {
			counter = monitor.Counterpart.Counter
		}
	}
	part, _, _ := strings.Cut(lapse, ".")
	return Breach{part, counter == sim.LostWrites.String()}
}

// An Expectation is the result of an expect line.
type Expectation struct {
	Line       int
	Text       string // without the word expect
	Met        bool
	Got        string // the value, or why there is none
	Unmeasured bool
}

// A Route counts the visitors' requests of one kind.
type Route struct {
	Name            string
	Sent, Confirmed int
}

// Passed reports whether the run reached its end and met all expectations.
func (v *Verdict) Passed() bool {
	return v.Stopped == "" && !slices.ContainsFunc(v.Expectations, func(e Expectation) bool { return !e.Met })
}

// A Trial computes a verdict in steps, without recording the run.
type Trial struct {
	script *scenario.Script
	runner *scenario.Runner
}

// NewTrial starts a system's main branch.
func NewTrial(script *scenario.Script) (*Trial, error) {
	if planOf(script.Cluster.Protocol) == nil {
		return nil, errNoSystem
	}
	runner, err := script.StartUnrecorded()
	if err != nil {
		return nil, err
	}
	return &Trial{script, runner}, nil
}

// Step computes up to that many events. It returns nil until the run has ended.
func (t *Trial) Step(events int) (*Verdict, error) {
	over, err := t.runner.Step(events)
	if err != nil {
		e := *scenario.OnLine(0, err)
		e.Text = t.display(e.Text)
		return nil, &e
	}
	if !over {
		return nil, nil
	}
	w := t.runner.Recording().Head()
	j := judgmentOf(w)
	v := &Verdict{Results: resultsOf(w, t.script, j), Routes: routesOf(w.Ops()), Unaudited: j.Unaudited()}
	t.readOutcomes(v)
	v.Chart = chartOf(w, v.Results)
	for _, l := range w.Lapses() {
		v.Lapses = append(v.Lapses, t.display("The invariant `"+scenario.ViolationName(l.Name)+"` is violated. It is not guaranteed with "+l.Because))
		v.Breaches = append(v.Breaches, breachOf(w.Protocol(), l.Name))
	}
	v.Refunded, v.Backlog = refunds(w), slowConsumers(w)
	return v, nil
}

func refunds(w *sim.World) (n int) {
	for _, goal := range w.Protocol().Goals {
		if strings.HasSuffix(goal.Name, ".refunds") {
			n += int(goal.Amount(w.Global(), goal.Form))
		}
	}
	return n
}

// slowConsumers explains requests that are still waiting, unless their queue is stuck.
func slowConsumers(w *sim.World) string {
	for _, m := range engine.Each[*machine.Process](w.Global()) {
		if d := &m.Audit.Drain; d.Slow() && m.Audit.Count(machine.IsWaiting) > 0 {
			return say.Sprintf("The consumers are too slow: in the %d s that the audit waited, they finished only %d of %d queued requests. "+
				"A few more may have finished during its reads. Add instances (with Kafka, also partitions), or lower the load",
				int((d.End-d.Start)/engine.Time(engine.Second)), d.Most-d.Left, d.Most)
		}
	}
	return ""
}

func (t *Trial) display(text string) string {
	return t.script.Cluster.Protocol.System.Display(engine.Plain(text))
}

func (t *Trial) readOutcomes(v *Verdict) {
	for _, o := range t.runner.Outcomes() {
		if text, ok := strings.CutPrefix(o.Text, "expect "); ok {
			text, _, _ = strings.Cut(text, " #")
			v.Expectations = append(v.Expectations, Expectation{o.Line, t.display(text), o.OK, t.display(o.Got), strings.HasPrefix(o.Got, "not measured")})
		} else if !o.OK && v.Stopped == "" {
			v.Stopped = t.display("`" + o.Text + "`: " + o.Found)
		}
	}
	if end := t.runner.Ending(); end != nil {
		if v.Stopped = t.display(end.Text); end.Reason == sim.Violation {
			v.Stopped = "the invariant " + scenario.ViolationName(end.Name) + " is violated: " + v.Stopped
		}
	}
}

func routesOf(ops []sim.Op) (all []Route) {
	for i := range ops {
		visit, ok := ops[i].In.(machine.Visit)
		if !ok {
			continue
		}
		at := slices.IndexFunc(all, func(r Route) bool { return r.Name == visit.Route })
		if at < 0 {
			at, all = len(all), append(all, Route{Name: visit.Route})
		}
		if all[at].Sent++; ops[i].Succeeded() {
			all[at].Confirmed++
		}
	}
	return all
}
