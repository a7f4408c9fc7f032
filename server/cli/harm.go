package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// examplesMax is how many cases of one kind of harm the text format lists.
const examplesMax = 3

// harmReport is what follows a run's output: for each branch the harm counters, and whether a violation lies outside the protocol's
// assumptions. It is empty for a run that has neither.
func harmReport(r *scenario.Result) string {
	var b strings.Builder
	for _, branch := range r.Branches {
		rec := branch.Recording()
		var lines []string
		for _, c := range rec.Head().AllHarms() {
			if c.Kind > sim.StaleReads && len(c.Found) == 0 { // rarer kinds are listed only when they occur
				continue
			}
			if c.Unmeasured != "" {
				lines = append(lines, c.Kind.Title()+": not measured")
				continue
			}
			lines = append(lines, fmt.Sprintf("%s: %d", c.Kind.Title(), len(c.Found)))
			for _, h := range c.Found[:min(len(c.Found), examplesMax)] {
				lines = append(lines, "  "+engine.Plain(h.Text))
			}
			if more := len(c.Found) - examplesMax; more > 0 {
				lines = append(lines, fmt.Sprintf("  and %d more", more))
			}
		}
		lines = append(lines, routeReport(rec.Head())...)
		lines = append(lines, differences(rec.Head())...)
		if line := outsideAssumptions(rec); line != "" {
			p := rec.Head().Protocol()
			lines = append(lines, fmt.Sprintf("The violation is outside what %s assumes (%s): %s", p.Name, p.Assumes.Sentence(), engine.Plain(line)))
		}
		if len(lines) == 0 {
			continue
		}
		b.WriteString("\n")
		if len(r.Branches) > 1 {
			b.WriteString("branch " + branch.Branch().Name + "\n")
		}
		b.WriteString(strings.Join(lines, "\n") + "\n")
	}
	return r.Script.Cluster.Protocol.System.Display(b.String())
}

// differences explains where the output's violations and the counters seem to contradict each other. The output lists no invariant
// that holds, so only those that are violated need it.
func differences(w *sim.World) (lines []string) {
	states := w.Judge()
	for _, h := range w.Harms() {
		for _, d := range w.Differences(states, []sim.HarmCount{h}) {
			if !d.Violated || d.Why == "" {
				continue
			}
			state := states[slices.IndexFunc(states, func(s sim.InvariantState) bool { return s.Name == d.Invariant })]
			lines = append(lines, fmt.Sprintf("The invariant “%s” is violated, but no %s are counted. %s", cmp.Or(state.Title, state.Name), h.Kind.Title(), d.Why))
		}
	}
	return lines
}

// A jsonHarm is the JSON form of one harm counter. Count is null if it is not measured.
type jsonHarm struct {
	Count *int     `json:"count"`
	Cases []string `json:"cases,omitempty"`
}

// A jsonLapse is a violation of an invariant that the settings don't guarantee.
type jsonLapse struct {
	Name    string `json:"name"`
	Text    string `json:"text"`
	Because string `json:"because"`
}

func harmToJSON(w *sim.World) map[string]jsonHarm {
	all := map[string]jsonHarm{}
	for _, k := range sim.HarmKinds() {
		all[k.String()] = jsonHarm{}
	}
	for _, c := range w.AllHarms() {
		var t jsonHarm
		if n := len(c.Found); c.Unmeasured == "" {
			t.Count = &n
		}
		for _, h := range c.Found {
			t.Cases = append(t.Cases, w.Protocol().System.Display(h.Text))
		}
		all[c.Kind.String()] = t
	}
	return all
}

func lapsesToJSON(w *sim.World) (all []jsonLapse) {
	for _, l := range w.Lapses() {
		all = append(all, jsonLapse{l.Name, w.Protocol().System.Display(l.Text), l.Because})
	}
	return all
}
