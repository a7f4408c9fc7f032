package experiment

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A setup is the experiment at one axis value: a cluster template and the steps of each trial.
type setup struct {
	values   map[string]string
	script   *scenario.Script
	template *sim.Template
	follows  []*sim.Goal
	draws    []drawn
	steps    []step
}

type drawn struct {
	name  string
	dist  engine.Dist
	among []string // if set, a uniform choice that replaces dist; quoted as needed for a scenario line
}

// A step is one scenario line or one measure.
type step struct {
	line    int
	item    scenario.Item
	drawn   string           // the line before drawn variables are substituted; "" if it has none
	measure *scenario.Expect // nil for none
	number  bool
}

// prepare builds the setup for each axis value.
func (r *parser) prepare(protocol func(string) *engine.Protocol) error {
	for x := range r.Values {
		s := setup{values: map[string]string{}}
		for _, v := range r.varied {
			s.values[v.name] = v.values[x]
		}
		if err := r.setUp(&s, x, protocol); err != nil {
			return err
		}
		r.setups = append(r.setups, s)
	}
	return nil
}

// withAxisValue adds the axis value to an error in a line with variables. It drops the column, which substitution has shifted.
func (r *parser) withAxisValue(x int, err error) error {
	e, ok := err.(*scenario.Error)
	if !ok || e.Line < 1 || e.Line > len(r.source) || !strings.Contains(r.source[e.Line-1].text, "$") {
		return err
	}
	return &scenario.Error{Line: e.Line, Text: say.Sprintf("with %s=%s: %s", r.Varied, r.Values[x], e.Text)}
}

func (r *parser) setUp(s *setup, x int, protocol func(string) *engine.Protocol) error {
	for _, d := range r.draws {
		one := drawn{name: d.name}
		for _, word := range d.among {
			text, _ := substitute(word, r.known, s.values)
			if len(d.among) > 1 {
				one.among = append(one.among, engine.Quote(text))
				continue
			}
			var err error
			if one.dist, err = engine.ParseDist(text); err != nil {
				return scenario.OnLine(d.line, say.Errorf("draw: %w", err))
			}
		}
		s.draws = append(s.draws, one)
	}
	var err error
	if s.script, err = scenario.Parse(strings.Join(r.lines(s, 1), "\n"), protocol); err != nil {
		return r.withAxisValue(x, err)
	}
	if err := r.checkCluster(s.script); err != nil {
		return scenario.OnLine(s.script.Cluster.Line, err)
	}
	if _, err := s.script.Start(scenario.Main, nil); err != nil { // it reports the line of an invalid disk action
		return r.withAxisValue(x, err)
	}
	return r.buildSteps(s, x)
}

// buildSteps interleaves the script's lines with the measures, and builds the cluster template.
func (r *parser) buildSteps(s *setup, x int) (err error) {
	o := s.script.Cluster.Options
	o.Check, o.NoTrace = true, true
	asked := 0
	for _, it := range s.script.Branches[0].Items {
		for ; asked < len(r.Measures) && r.Measures[asked].line < it.Line; asked++ {
			if err := r.addMeasure(s, x, asked); err != nil {
				return err
			}
		}
		if a, ok := openingOf(it); ok {
			if r.source[it.Line-1].drawn {
				verb, _, _ := strings.Cut(sim.Line(a), " ")
				return scenario.OnLine(it.Line, say.Errorf("%s: drawn values are only allowed in actions and run lines", verb))
			}
			if preset, ok := a.(sim.Preset); ok {
				o.Presets = append(o.Presets, preset)
			}
		} else if it.Do != nil {
			if err := r.step(s, it); err != nil {
				return scenario.OnLine(it.Line, err)
			}
		}
	}
	for ; asked < len(r.Measures); asked++ {
		if err := r.addMeasure(s, x, asked); err != nil {
			return err
		}
	}
	s.template, err = sim.NewTemplate(s.script.Cluster.Protocol, o)
	return err
}

// openingOf returns the action of a region or disk line. Regions are already part of the cluster options.
func openingOf(it scenario.Item) (sim.Action, bool) {
	act, ok := it.Do.(scenario.Act)
	return act.Action, ok && sim.AtStart(act.Action)
}

// step adds a step for an action or run line.
func (r *parser) step(s *setup, it scenario.Item) error {
	st, l := step{line: it.Line, item: it}, r.source[it.Line-1]
	if l.drawn {
		st.drawn, _ = substitute(l.text, r.known, s.values)
	}
	if until, ok := it.Do.(scenario.Until); ok && until.Goal.Counts() {
		if l.drawn {
			return say.Errorf("run until: drawn values cannot be used with %s, which is counted from the start of the run", until.Goal.Text)
		}
		s.follows = append(s.follows, until.Goal)
	}
	s.steps = append(s.steps, st)
	return nil
}

// checkCluster rejects settings and output that only make sense for a single run.
func (r *parser) checkCluster(s *scenario.Script) error {
	if r.source[s.Cluster.Line-1].drawn {
		return say.Errorf("cluster: drawn values are only allowed in actions and run lines")
	}
	for _, g := range s.Cluster.Given {
		if g.Name == "seed" || g.Name == "trace" {
			return say.Errorf("cluster: %s= is not allowed in an experiment; each trial uses its number as its seed and records no trace", g.Name)
		}
	}
	if s.HasGolden {
		return say.Errorf("an experiment cannot have recorded output; remove the ---- section")
	}
	return nil
}

// addMeasure adds a step for a measure.
func (r *parser) addMeasure(s *setup, x, i int) error {
	m := &r.Measures[i]
	text, _ := substitute(m.Text, r.known, s.values)
	words, err := scenario.Words(text)
	if err != nil {
		return scenario.OnLine(m.line, err)
	}
	e, err := scenario.ParseExpect(s.script.Cluster.Protocol, words)
	if err != nil {
		at := scenario.OnLine(m.line, err)
		at.Text = "measure " + m.Name + ": " + strings.TrimPrefix(at.Text, "expect: ")
		if at.Column > 0 {
			at.Column += m.column
		}
		return r.withAxisValue(x, at)
	}
	if e.Goal == nil {
		return &scenario.Error{Line: m.line, Text: say.Sprintf("measure %s: expected a numeric or yes-or-no goal, not %s", m.Name, words[0])}
	}
	if e.Follows() {
		s.follows = append(s.follows, e.Goal)
	}
	number := e.Goal.Numeric && e.Op == "" && !e.Not
	if len(r.setups) == 0 {
		m.expect, m.number = e, number
	}
	s.steps = append(s.steps, step{line: m.line, measure: &e, number: number})
	return nil
}
