package lesson

import (
	"fmt"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// triesMax is the maximum number of runs per case, which a phone can finish quickly.
const triesMax = 60

// Cases is a block in which the reader selects the cases where something happens, and the simulator then tests each one.
type Cases struct {
	Line   int `yaml:"-"`
	Number int `yaml:"-"`

	Name      Text   `yaml:"name"`
	Figure    Text   `yaml:"figure"`
	Ask       Text   `yaml:"ask"`
	One       bool   `yaml:"one,optional"`
	Runs      Text   `yaml:"runs,optional"` // RunsAny, RunsAll or ""
	Rules     Text   `yaml:"rules"`
	So        Text   `yaml:"so"`
	Otherwise Text   `yaml:"otherwise"`
	Cases     []Case `yaml:"cases"`
}

func (*Cases) block() {}

// Values of Cases.Runs: how many of a case's runs must reach the goal. By default all runs of a case must agree.
const (
	RunsAny = "any" // at least one
	RunsAll = "all" // every one
)

// A Case is one option in a Cases block.
type Case struct {
	Tries []string `yaml:"-"` // the actions of each run; set by Lesson.Tell

	Text   Text  `yaml:"text"`
	Figure Text  `yaml:"figure,optional"`
	Rules  Lines `yaml:"rules,optional"`
	Do     Lines `yaml:"do,optional"`
	From   Text  `yaml:"from,optional"`
	To     Text  `yaml:"to,optional"`
	Each   Text  `yaml:"each,optional"`
	Right  bool  `yaml:"right,optional"`
	Why    Text  `yaml:"why"`
}

func (p *parser) cases(line int, text string) Block {
	b := &Cases{Line: line, Number: len(p.lesson.Cases()) + 1}
	if !p.decode(line, text, b) {
		return b
	}
	p.name(b.Name, "name")
	p.figureOf(b.Figure)
	for _, t := range []*Text{&b.Ask, &b.So, &b.Otherwise} {
		p.inline(t)
	}
	if b.Runs.Source != "" && b.Runs.Source != RunsAny && b.Runs.Source != RunsAll {
		p.problem(b.Runs.Line, "runs: expected %s or %s, not %s", RunsAny, RunsAll, b.Runs)
	}
	right := 0
	for i := range b.Cases {
		c := &b.Cases[i]
		p.inline(&c.Text)
		p.inline(&c.Why)
		p.moment(c.From, "from")
		p.moment(c.To, "to")
		if c.Figure.Source != "" {
			p.figureOf(c.Figure)
		}
		if (c.From.Source == "") != (c.To.Source == "") {
			p.problem(c.Text.Line, "from and to must be used together")
		}
		if c.Right {
			right++
		}
	}
	if right == 0 || right == len(b.Cases) || b.One && right != 1 {
		p.problem(line, "cases: right: true is set on %d of %d; set it on some but not all, or on exactly one if one: true is set", right, len(b.Cases))
	}
	return b
}

// Cases returns the lesson's cases blocks in order.
func (l *Lesson) Cases() []*Cases { return blocks[*Cases](l) }

// FigureOf returns the name of the figure that a case starts from.
func (b *Cases) FigureOf(c *Case) Text {
	if c.Figure.Source != "" {
		return c.Figure
	}
	return b.Figure
}

// RulesOf returns a case's own rules followed by the block's.
func (b *Cases) RulesOf(c *Case) string {
	if len(c.Rules) == 0 {
		return b.Rules.Source
	}
	return c.Rules.String() + "\n" + b.Rules.Source
}

// tell expands each case into its runs.
func (b *Cases) tell(l *Lesson, protocol func(name string) *engine.Protocol) error {
	for i := range b.Cases {
		c := &b.Cases[i]
		ch, err := b.Begin(l, c, protocol)
		if err == nil {
			c.Tries, err = c.tries(ch)
		}
		for i := 0; i < len(c.Tries) && err == nil; i++ {
			c.Tries[i], err = timed(ch, c.Tries[i])
		}
		if err != nil {
			return fmt.Errorf("%s:%d: %w", l.File, c.Text.Line, err)
		}
	}
	return nil
}

// timed rewrites action lines so that each has an explicit time.
func timed(ch *challenge.Challenge, lines string) (string, error) {
	acts, err := ch.Actions(lines)
	said := make([]string, len(acts))
	for i, a := range acts {
		said[i] = "at " + a.At.String() + " " + sim.Line(a.Action)
	}
	return strings.Join(said, "\n"), err
}

// Begin returns the challenge that evaluates a case. Each run of the case is one attempt at it.
func (b *Cases) Begin(l *Lesson, c *Case, protocol func(name string) *engine.Protocol) (*challenge.Challenge, error) {
	f, ok := l.Figure(b.FigureOf(c).Source)
	if !ok {
		return nil, fmt.Errorf("unknown figure %q", b.FigureOf(c))
	}
	start, err := scenario.Parse(f.Text, protocol)
	if err != nil {
		return nil, fmt.Errorf("figure: %w", err)
	}
	rules, err := challenge.Parse(start.Cluster.Protocol, b.RulesOf(c))
	if err != nil {
		return nil, fmt.Errorf("rules: %w", err)
	}
	return challenge.New(start, rules)
}

// tries returns the actions of each run. With from and to, there is one run that acts at from and one that acts after each event
// up to to. With each, there is one per combination. Otherwise there is a single run.
func (c *Case) tries(ch *challenge.Challenge) ([]string, error) {
	if c.Each.Source != "" {
		return c.choices()
	}
	if c.From.Source == "" {
		return []string{c.Do.String()}, nil
	}
	from, err := sim.ParsePosition(c.From.Source)
	if err != nil {
		return nil, err
	}
	to, err := sim.ParsePosition(c.To.Source)
	if err != nil {
		return nil, err
	}
	if from.Before(ch.From()) || !from.Before(to) {
		return nil, fmt.Errorf("from must be %v or later, and before to; got %s and %s", ch.From(), c.From, c.To)
	}
	w, err := ch.World()
	if err != nil {
		return nil, err
	}
	w.RunTo(from)
	tries := []string{c.at(from)}
	for len(tries) <= triesMax && w.StepTo(to) {
		tries = append(tries, c.at(w.Position()))
	}
	if len(tries) > triesMax {
		return nil, fmt.Errorf("too many events from %s to %s; choose a range with fewer than %d", c.From, c.To, triesMax)
	}
	return tries, nil
}

// someNode is the placeholder in do for each node of a combination.
const someNode = "NODE"

// choices returns one run per combination, such as "2 of n1..n4", with the actions applied to each chosen node.
func (c *Case) choices() ([]string, error) {
	many, nodes, _ := strings.Cut(c.Each.Source, " of ")
	n, err := strconv.Atoi(many)
	if err != nil || nodes == "" {
		return nil, fmt.Errorf("each: expected a count and a node list, such as 2 of n1..n4, not %s", c.Each)
	}
	among, err := engine.ParseIDList(nodes)
	if err != nil {
		return nil, fmt.Errorf("each: %w", err)
	}
	var tries []string
	var choose func(chosen, rest []engine.NodeID)
	choose = func(chosen, rest []engine.NodeID) {
		if len(chosen) == n {
			var lines []string
			for _, id := range chosen {
				lines = append(lines, strings.ReplaceAll(c.Do.String(), someNode, id.String()))
			}
			tries = append(tries, strings.Join(lines, "\n"))
			return
		}
		for i, id := range rest {
			choose(append(chosen[:len(chosen):len(chosen)], id), rest[i+1:])
		}
	}
	choose(nil, among)
	if len(tries) == 0 || len(tries) > triesMax {
		return nil, fmt.Errorf("each: expected 1 to %d combinations, not %d", triesMax, len(tries))
	}
	return tries, nil
}

// at returns the case's actions, all scheduled at p.
func (c *Case) at(p sim.Position) string {
	lines := make([]string, len(c.Do))
	for i, l := range c.Do {
		lines[i] = "at " + p.String() + " " + l.Source
	}
	return strings.Join(lines, "\n")
}
