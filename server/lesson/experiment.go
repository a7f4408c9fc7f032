package lesson

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"quorumlab/protocols"
	"quorumlab/protocols/analysis/experiment"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

// An Experiment is a block that runs thousands of trials in the browser and plots them next to published results.
type Experiment struct {
	Line   int    `yaml:"-"`
	Number int    `yaml:"-"`
	Text   string `yaml:"-"` // the experiment's source

	// Told is the parsed experiment; set by Course.Tell.
	Told *experiment.Experiment `yaml:"-"`

	Name  Text `yaml:"name"`
	Title Text `yaml:"title"`
	Runs  Text `yaml:"runs,optional"` // what to call the trials
	Ask   Text `yaml:"ask,optional"`
	From  Text `yaml:"from,optional"` // the value that Ask is about
}

func (*Experiment) block() {}

func (p *parser) experiment(line int, text string) Block {
	e := &Experiment{Line: line, Number: len(p.lesson.Experiments()) + 1}
	if !p.decode(line, text, e) {
		return e
	}
	for _, t := range []*Text{&e.Title, &e.Ask} {
		p.inline(t)
	}
	if (e.Ask.Source == "") != (e.From.Source == "") {
		p.problem(line, "ask and from must be used together; from is the value that the question is about")
	}
	protocol, name, _ := strings.Cut(e.Name.Source, "/")
	if partName.MatchString(protocol) && partName.MatchString(name) {
		text, err := fs.ReadFile(protocols.Scenarios(protocol), "experiments/"+name+".txt")
		if e.Text = scenario.Text(string(text)); err == nil {
			return e
		}
	}
	p.problem(e.Name.Line, "name: expected a built-in experiment, such as raft-small/split-vote, not %s", e.Name)
	return e
}

// Experiments returns the lesson's experiments in order.
func (l *Lesson) Experiments() []*Experiment { return blocks[*Experiment](l) }

func (e *Experiment) tell(protocol func(name string) *engine.Protocol) (err error) {
	if e.Told, err = experiment.Parse(e.Text, protocol); err != nil {
		return err
	}
	if len(e.Told.Measures) != 1 {
		return fmt.Errorf("expected an experiment with one measure, not %d", len(e.Told.Measures))
	}
	if e.From.Source != "" && !slices.Contains(e.Told.Values, e.From.Source) {
		return fmt.Errorf("from: expected one of the experiment's %s values, not %s", e.Told.Varied, e.From)
	}
	return nil
}
