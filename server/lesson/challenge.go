package lesson

import (
	"fmt"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/scenario"
)

// hintsWanted are where to look, a step further, the first action.
const hintsWanted = 3

func (p *parser) challenge(line int, text string) Block {
	c := &Challenge{Line: line, Number: len(p.lesson.Challenges()) + 1}
	if !p.decode(line, text, c) {
		return c
	}
	p.name(c.Name, "name")
	for _, other := range p.lesson.Challenges() {
		if other.Name.Source == c.Name.Source {
			p.problem(c.Name.Line, "duplicate challenge name %q", c.Name)
		}
	}
	p.figureOf(c.Figure)
	p.inline(&c.Ask)
	p.inline(&c.Won)
	if len(c.Hints) != hintsWanted {
		p.problem(line, "hints: expected %d (where to look, a stronger hint, the first action), not %d", hintsWanted, len(c.Hints))
	}
	for i := range c.Acts {
		p.inline(&c.Acts[i].Label)
	}
	for i := range c.Hints {
		p.inline(&c.Hints[i])
	}
	for i := range c.Tricks {
		p.inline(&c.Tricks[i].Why)
	}
	switch {
	case c.Impossible && c.Solve.Source != "":
		p.problem(c.Solve.Line, "solve: an impossible challenge cannot have a solution; remove solve or impossible")
	case c.Impossible:
		c.Proof = p.beside(c.Name, ".proof")
	case c.Solve.Source == "":
		p.problem(line, "missing solve: add the shortest known solution, or set impossible: true")
	}
	return c
}

// Tell puts the rules of all challenges into a reader's words, as the protocols declare them, and reads the experiments.
func (c *Course) Tell(protocol func(name string) *engine.Protocol) error {
	for _, l := range c.All() {
		if err := l.Tell(protocol); err != nil {
			return err
		}
	}
	return nil
}

// Tell does so for one lesson, and finds what is done in each run of its cases.
func (l *Lesson) Tell(protocol func(name string) *engine.Protocol) error {
	for _, q := range l.Challenges() {
		if err := q.tell(l, protocol); err != nil {
			return Problem{l.File, q.Line, fmt.Sprintf("challenge %s: %v", q.Name, err)}
		}
	}
	for _, e := range l.Experiments() {
		if err := e.tell(protocol); err != nil {
			return Problem{l.File, e.Line, fmt.Sprintf("experiment %s: %v", e.Name, err)}
		}
	}
	for _, f := range l.Finds() {
		if err := f.tell(l, protocol); err != nil {
			return Problem{l.File, f.Line, fmt.Sprintf("find %d: %v", f.Number, err)}
		}
	}
	for _, b := range l.Cases() {
		if err := b.tell(l, protocol); err != nil {
			return err
		}
	}
	return nil
}

func (c *Challenge) tell(l *Lesson, protocol func(name string) *engine.Protocol) error {
	f, ok := l.Figure(c.Figure.Source)
	if !ok {
		return fmt.Errorf("unknown figure %q", c.Figure)
	}
	start, err := scenario.Parse(f.Text, protocol)
	if err != nil {
		return fmt.Errorf("figure: %w", err)
	}
	rules, err := challenge.Parse(start.Cluster.Protocol, c.Rules.Source)
	if err != nil {
		return fmt.Errorf("rules: %w", err)
	}
	c.Told, c.Settings = rules.Told(start.Cluster.Protocol), rules.Settings(start)
	if !rules.Judge {
		// A challenge that can't begin still loads; package lessontest says what is wrong with it.
		if begun, err := challenge.New(start, rules); err == nil {
			c.Told = begun.Told()
		}
	}
	if c.Impossible {
		// A proof that is amiss stands as the text that it is; package lessontest says what is wrong with it.
		if search, err := searchOf(c.Proof, start, rules); err == nil {
			c.Search = search
		}
	}
	return nil
}
