package cli

import (
	"slices"
	"strings"

	"quorumlab/protocols/analysis/tracing"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/server/catalog/reference"
)

// A jsonField describes a parameter or an injectable bug, either of which a cluster line can set.
type jsonField struct {
	Name    string   `json:"name"`
	Type    string   `json:"type"`
	Default string   `json:"default"`
	About   string   `json:"about"`
	Min     string   `json:"min,omitempty"`
	Max     string   `json:"max,omitempty"`
	OneOf   []string `json:"oneOf,omitempty"`
	Aliases []string `json:"aliases,omitempty"`
}

// A jsonGoal describes a goal that a scenario can wait for or expect.
type jsonGoal struct {
	Name  string `json:"name"`
	Line  string `json:"line"`
	About string `json:"about"`

	Label   string   `json:"label,omitempty"`
	Aliases []string `json:"aliases,omitempty"`
}

// A jsonDecision describes a decision that a decide line can make.
type jsonDecision struct {
	Name    string   `json:"name"`
	About   string   `json:"about"`
	Options []string `json:"options"`
}

func (l *listItem) declare(p *engine.Protocol) error {
	r, err := reference.Declared(p)
	if err != nil {
		return err
	}
	l.Parameters, l.Mistakes = []jsonField{}, []jsonField{}
	for _, f := range r.Params {
		l.Parameters = append(l.Parameters, jsonField{f.Name, f.Type, f.Default, f.Help, f.Min, f.Max, f.OneOf, f.Aliases})
	}
	for _, f := range r.Mistakes {
		l.Mistakes = append(l.Mistakes, jsonField{Name: f.Name, Type: f.Type, Default: f.Default, About: f.Mistake, Aliases: f.Aliases})
	}
	for _, d := range r.Decisions {
		l.Decisions = append(l.Decisions, jsonDecision{d.Name, d.Help, d.Options})
	}
	declared := map[string]sim.GoalHelp{}
	for _, g := range sim.GoalsAnd(p, tracing.Goals()...) {
		declared[g.Name] = g
	}
	for _, g := range slices.Concat(r.Goals, r.Measures, r.Shared) {
		d := declared[g.Name]
		l.Goals = append(l.Goals, jsonGoal{g.Name, g.Line, g.Help, d.Label, strings.Fields(d.Alias)})
	}
	return nil
}
