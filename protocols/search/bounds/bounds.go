// Package bounds parses the bounds of a model-checking run. The browser and the proofs of impossible challenges use this format:
//
//	faults crash=1 loss=0 dup=0 cut=0 pause=0 timeout=2
//	                        the budget for each fault in one run. Omitted faults are 0, except timeout, which keeps the
//	                        protocol's default. timeout=any is unlimited; faults none allows no faults
//	timeouts N              short for faults timeout=N
//	ask NODE COMMAND …      a command to issue once; repeat the line to issue it again. command NODE … is a synonym
//	until GOAL …            look for this goal, in the syntax of an expect line, instead of a violation; all until lines must hold
//	lock NODE …             these nodes don't crash, and their messages are not lost or duplicated
//	mistake NAME            inject one of the protocol's bugs
//	states N                maximum number of states
//	depth N                 explore only runs of up to N steps
//	memory N                memory limit, in megabytes
package bounds

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/search"
	"quorumlab/protocols/sim"
)

// Bounds configure a search. The zero value uses the protocol's defaults.
type Bounds struct {
	Faults   *engine.Faults // nil: the protocol's default
	Commands []engine.Asked
	Until    []scenario.Expect
	Lock     []engine.NodeID
	Mistakes []string
	States   int // 0: unlimited
	Depth    int // 0: unlimited
	Memory   int // in megabytes; 0: the default
}

// allVerbs returns the keywords that can start a line.
func allVerbs() []string {
	return []string{"faults", "timeouts", "ask", "command", "until", "lock", "mistake", "states", "memory", "depth"}
}

const memoryLeast, memoryMost = 16, 1 << 20

// Parse parses bounds, allowing only the given keywords, or all if none are given. Errors are of type *scenario.Error.
func Parse(p *engine.Protocol, text string, verbs ...string) (*Bounds, error) {
	if len(verbs) == 0 {
		verbs = allVerbs()
	}
	b := &Bounds{}
	for i, line := range strings.Split(text, "\n") {
		words, err := engine.Words(line)
		if err == nil && len(words) > 0 {
			if !slices.Contains(verbs, words[0].String()) {
				err = say.Errorf("column %d: expected %s, not %s", words[0].Column, engine.OneOf(verbs), words[0])
			} else {
				err = b.line(p, words)
			}
		}
		if err != nil {
			return nil, scenario.OnLine(i+1, err)
		}
	}
	return b, nil
}

func (b *Bounds) line(p *engine.Protocol, words []engine.Word) (err error) {
	switch what := words[0].String(); what {
	case "ask", "command":
		words = slices.Clone(words)
		words[0].Value = "command"
		a, err := sim.ParseAction(p, words)
		if err != nil {
			return err
		}
		c := a.(sim.Command)
		b.Commands = append(b.Commands, engine.Asked{To: c.To, Event: c.Event})
	case "until":
		e, err := scenario.ParseExpect(p, words[1:])
		if err != nil {
			return err
		}
		b.Until = append(b.Until, e)
	case "faults":
		if len(words) == 1 {
			return say.Errorf("faults: expected budgets such as crash=1 loss=2, or none")
		}
		b.Faults, err = ParseFaults(p.Explore.Faults, words[1:])
		return err
	case "lock":
		for _, w := range words[1:] {
			id, err := engine.ParseID(w.Value)
			if err != nil {
				return say.Errorf("column %d: lock: %w", w.Column, err)
			}
			b.Lock = append(b.Lock, id)
		}
	case "mistake":
		if len(words) != 2 {
			return say.Errorf("mistake: expected the name of an injectable bug")
		}
		name, err := MistakeName(p, words[1].Value)
		if err != nil {
			return say.Errorf("column %d: mistake: %w", words[1].Column, err)
		}
		b.Mistakes = append(b.Mistakes, name)
	default:
		return b.number(what, words[1:])
	}
	return nil
}

// number parses a line with a single numeric argument.
func (b *Bounds) number(what string, words []engine.Word) error {
	n, err := 0, strconv.ErrSyntax
	if len(words) == 1 {
		n, err = strconv.Atoi(words[0].Value)
	}
	switch {
	case err != nil || n < 0 || n == 0 && (what == "states" || what == "depth"):
		return say.Errorf("%s: expected a number", what)
	case what == "states":
		b.States = n
	case what == "depth":
		b.Depth = n
	case what == "memory":
		if n < memoryLeast || n > memoryMost {
			return say.Errorf("memory: expected %d to %d megabytes", memoryLeast, memoryMost)
		}
		b.Memory = n
	case n > engine.FaultsMax:
		return say.Errorf("timeouts: expected a number up to %d", engine.FaultsMax)
	default:
		b.Faults = &engine.Faults{Timeouts: timeouts(n)}
	}
	return nil
}

// timeouts converts a count to the encoding of engine.Faults.Timeouts, where 0 means unlimited.
func timeouts(n int) int {
	if n == 0 {
		return engine.NoTimeouts
	}
	return n
}

// ParseFaults parses fault budgets: crash=1 loss=2 timeout=any, or none. usual supplies the default for timeout.
func ParseFaults(usual engine.Faults, words []engine.Word) (*engine.Faults, error) {
	f := &engine.Faults{Timeouts: usual.Timeouts}
	if len(words) == 1 && words[0].Key == "" && words[0].Value == "none" {
		return f, nil
	}
	for _, w := range words {
		n, err := strconv.Atoi(w.Value)
		if w.Key == "timeout" && w.Value == "any" {
			f.Timeouts = 0
			continue
		}
		if err != nil || n < 0 || n > engine.FaultsMax {
			return nil, say.Errorf("expected crash=, loss=, dup=, cut=, pause= or timeout= with a number up to %d, not %s", engine.FaultsMax, w)
		}
		switch w.Key {
		case "crash":
			f.Crashes = n
		case "loss":
			f.Losses = n
		case "dup":
			f.Dups = n
		case "cut":
			f.Cuts = n
		case "pause":
			f.Pauses = n
		case "timeout":
			f.Timeouts = timeouts(n)
		default:
			return nil, say.Errorf("expected crash, loss, dup, cut, pause or timeout, not %s", engine.Quote(w.Key))
		}
	}
	return f, nil
}

// MistakeName returns the declared name of the injectable bug that has the given name or alias.
func MistakeName(p *engine.Protocol, name string) (string, error) {
	fields, err := engine.Describe(p.Params)
	if err != nil {
		return "", err
	}
	if i := engine.FieldIndex(fields, name); i >= 0 && fields[i].Mistake != "" {
		return fields[i].Name, nil
	}
	var known []string
	for _, f := range fields {
		if f.Mistake != "" {
			known = append(known, f.Name)
		}
	}
	if len(known) == 0 {
		return "", say.Errorf("%s has no injectable bugs", p.Name)
	}
	return "", say.Errorf("expected %s, not %s", engine.OneOf(known), engine.Quote(name))
}

// SwitchOn returns the scenario with the given bugs injected.
func SwitchOn(s *scenario.Script, mistakes []string, lookup func(string) *engine.Protocol) (*scenario.Script, error) {
	if len(mistakes) == 0 {
		return s, nil
	}
	with := *s
	with.Cluster.Given = slices.DeleteFunc(slices.Clone(s.Cluster.Given), func(g scenario.Given) bool { return slices.Contains(mistakes, g.Name) })
	for _, name := range mistakes {
		with.Cluster.Given = append(with.Cluster.Given, scenario.Given{Name: name, Value: "true"})
	}
	return scenario.Parse(with.String(), lookup)
}

// Options returns search options for the bounds. The caller must set the starting run and inject any bugs.
func (b *Bounds) Options() search.Options {
	return search.Options{Faults: b.Faults, Commands: b.Commands, Until: b.Until, Lock: b.Lock, MaxStates: b.States, MaxDepth: b.Depth,
		MaxBytes: int64(b.Memory) << 20}
}
