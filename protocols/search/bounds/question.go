package bounds

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/search"
	"quorumlab/protocols/sim"
)

const separator = "\n----\n"

// A Question fully specifies a search. Its text is the scenario up to the starting point, a ---- line, and the bounds. Pages,
// lessons and proofs all use it, so they report the same state counts.
type Question struct {
	Script *scenario.Script // with the bounds' bugs injected
	From   *sim.Recording
	Bounds *Bounds
}

// Ask returns the text of a question.
func Ask(start, bounds string) string { return strings.TrimRight(start, "\n") + separator + bounds }

// Read parses a question and runs its scenario. Line numbers in errors refer to the whole text.
func Read(text string, lookup func(string) *engine.Protocol) (*Question, error) {
	_, below := scenario.CutProgram(text) // a program may contain the separator
	_, rest, found := strings.Cut(below, separator)
	start := text
	if found {
		start = text[:len(text)-len(separator)-len(rest)]
	}
	script, err := scenario.Parse(start, lookup)
	if err != nil {
		return nil, err
	}
	q := &Question{}
	above := strings.Repeat("\n", strings.Count(start, "\n")+2)
	if q.Bounds, err = Parse(script.Cluster.Protocol, above+rest); err != nil {
		return nil, err
	}
	if q.Script, err = SwitchOn(script, q.Bounds.Mistakes, lookup); err != nil {
		return nil, err
	}
	run, err := scenario.Run(q.Script)
	if err != nil {
		return nil, err
	}
	q.From = run.Main().Recording()
	return q, nil
}

// Options returns the search options. It uses one worker to keep the result deterministic, including the state count at which a
// limit ends the search.
func (q *Question) Options() search.Options {
	o := q.Bounds.Options()
	o.From, o.Workers = q.From, 1
	return o
}

// Small returns the cluster line of the protocol's default model, which is small enough to check exhaustively. A program precedes it.
func Small(p *engine.Protocol) string {
	o := sim.Options{Seed: 1, Counts: p.Explore.Counts, Params: p.Explore.Params}
	if o.Params == nil {
		o.Params = p.Params
	}
	return scenario.Preamble(p) + scenario.ClusterLine(p, o)
}

// SmallBut returns that cluster with some settings overridden by words from a cluster line.
func SmallBut(p *engine.Protocol, words string) (*scenario.Script, error) {
	lookup := func(string) *engine.Protocol { return p }
	small, err := scenario.Parse(Small(p), lookup)
	if err != nil {
		return nil, err
	}
	others, err := engine.Words(words)
	if err != nil {
		return nil, err
	}
	line := "cluster " + p.Name + " " + words
	for _, g := range small.Cluster.Given {
		if !slices.ContainsFunc(others, func(w engine.Word) bool { return w.Key == g.Name }) {
			line += " " + g.Name + "=" + engine.Quote(g.Value)
		}
	}
	return scenario.Parse(line, lookup)
}

// Usual returns the commands that a search of the scenario's cluster issues by default, without those for nodes that it lacks.
func Usual(s *scenario.Script) ([]engine.Asked, error) {
	p := s.Cluster.Protocol
	if p.Explore.Commands == nil {
		return nil, nil
	}
	run, err := scenario.Run(s.Recorded([]scenario.Take{{Name: scenario.Main, Until: -1}}))
	if err != nil {
		return nil, err
	}
	ids := run.Main().Recording().Head().Global().IDs
	return slices.DeleteFunc(slices.Clone(p.Explore.Commands(ids)), func(a engine.Asked) bool { return !slices.Contains(ids, a.To) }), nil
}

// Command formats the arguments of an ask line.
func Command(a engine.Asked) string {
	return strings.TrimPrefix(sim.Line(sim.Command{To: a.To, Event: a.Event}), "command ")
}

// String formats the bounds for [Parse].
func (b *Bounds) String() string {
	var text strings.Builder
	line := func(verb, rest string) { text.WriteString(verb + " " + rest + "\n") }
	if b.Faults != nil {
		line("faults", faults(b.Faults))
	}
	for _, m := range b.Mistakes {
		line("mistake", m)
	}
	for _, a := range b.Commands {
		line("ask", Command(a))
	}
	for i := range b.Until {
		line("until", b.Until[i].Text())
	}
	for _, id := range b.Lock {
		line("lock", id.String())
	}
	if b.States > 0 {
		line("states", strconv.Itoa(b.States))
	}
	if b.Depth > 0 {
		line("depth", strconv.Itoa(b.Depth))
	}
	if b.Memory > 0 {
		line("memory", strconv.Itoa(b.Memory))
	}
	return text.String()
}

// faults formats budgets for [ParseFaults].
func faults(f *engine.Faults) string {
	words := ""
	for _, kind := range []struct {
		name string
		most int
	}{{"crash", f.Crashes}, {"loss", f.Losses}, {"dup", f.Dups}, {"cut", f.Cuts}, {"pause", f.Pauses}} {
		if kind.most > 0 {
			words += kind.name + "=" + strconv.Itoa(kind.most) + " "
		}
	}
	if f.Timeouts == 0 {
		return words + "timeout=any"
	}
	return words + "timeout=" + strconv.Itoa(max(f.Timeouts, 0))
}
