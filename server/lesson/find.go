package lesson

import (
	"errors"
	"fmt"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/play/challenge/proof"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/search/bounds"
	"quorumlab/protocols/sim"
	"quorumlab/server/catalog/reference"
)

// A Find is a block that runs the model checker in the browser. Package lessontest verifies its expected result.
type Find struct {
	Line   int `yaml:"-"`
	Number int `yaml:"-"`

	// Protocol and Question, the search in the format of package protocols/search/bounds, are set by Course.Tell.
	Protocol *engine.Protocol `yaml:"-"`
	Question string           `yaml:"-"`
	// Goal means that the search looks for a challenge's goal instead of a violation. Title then describes the search's bounds.
	Goal bool `yaml:"-"`

	Title   Text  `yaml:"title"`
	Figure  Text  `yaml:"figure,optional"`
	From    Text  `yaml:"from,optional"`
	Cluster Text  `yaml:"cluster,optional"` // instead of Figure and From
	Mistake Text  `yaml:"mistake,optional"`
	Faults  Text  `yaml:"faults,optional"`
	Ask     Lines `yaml:"ask,optional"`
	Comes   Text  `yaml:"comes"`
	Steps   int   `yaml:"steps,optional"`  // length of the shortest counterexample
	States  int   `yaml:"states,optional"` // number of states, if there is no violation
}

func (*Find) block() {}

// Searches are the searches in a model block. In YAML they are a single mapping or a list.
type Searches []*Find

// Finds returns the lesson's searches in order, including those in its model block.
func (l *Lesson) Finds() []*Find {
	var all []*Find
	for _, b := range l.Blocks {
		switch b := b.(type) {
		case *Find:
			all = append(all, b)
		case *Model:
			all = append(all, b.Search...)
		}
	}
	return all
}

const (
	comesNothing  = "nothing"
	comesViolated = "violated "
)

// Breaks returns the name of the invariant that the search is expected to violate, or "" if none.
func (f *Find) Breaks() string {
	name, _ := strings.CutPrefix(f.Comes.Source, comesViolated)
	if name == comesNothing {
		return ""
	}
	return name
}

// Promise returns the violated invariant as a sentence.
func (f *Find) Promise() string {
	if f.Breaks() == sim.Linearizable {
		return reference.LinearizableTitle
	}
	for i := range f.Protocol.Invariants {
		if v := &f.Protocol.Invariants[i]; v.Name == f.Breaks() {
			return v.Title
		}
	}
	for i := range f.Protocol.Final {
		if v := &f.Protocol.Final[i]; v.Name == f.Breaks() {
			return v.Title
		}
	}
	return f.Breaks()
}

func (p *parser) find(line int, text string) Block {
	f := &Find{Line: line, Number: len(p.lesson.Finds()) + 1}
	if p.decode(line, text, f) {
		p.search(f)
	}
	return f
}

// search validates a decoded find block.
func (p *parser) search(f *Find) {
	p.inline(&f.Title)
	switch inFigure := f.Figure.Source != ""; {
	case inFigure == (f.Cluster.Source != "") || inFigure != (f.From.Source != ""):
		p.problem(f.Line, "set either figure and from, or cluster")
	case inFigure:
		p.figureOf(f.Figure)
	}
	switch found := strings.HasPrefix(f.Comes.Source, comesViolated); {
	case !found && f.Comes.Source != comesNothing:
		p.problem(f.Comes.Line, "comes: expected \"nothing\" or \"violated NAME\", not %q", f.Comes)
	case found && (f.Steps < 1 || f.States != 0):
		p.problem(f.Comes.Line, "a violation needs steps (the length of the shortest counterexample), not states")
	case !found && (f.States < 1 || f.Steps != 0):
		p.problem(f.Comes.Line, "comes: nothing needs states (the number of states explored), not steps")
	}
}

func (f *Find) tell(l *Lesson, protocol func(name string) *engine.Protocol) error {
	begin := f.inFigure
	if f.Cluster.Source != "" {
		begin = f.inCluster
	}
	start, err := begin(l, protocol)
	if err != nil {
		return err
	}
	within, err := f.bounds(start)
	if err != nil {
		return err
	}
	if _, err = bounds.Parse(start.Cluster.Protocol, within); err != nil {
		return err
	}
	f.Protocol, f.Question = start.Cluster.Protocol, bounds.Ask(start.String(), within)
	return nil
}

// bounds returns the search's bounds as text. If the block has no commands, it uses the protocol's default workload.
func (f *Find) bounds(start *scenario.Script) (string, error) {
	var b strings.Builder
	if f.Faults.Source != "" {
		b.WriteString("faults " + f.Faults.Source + "\n")
	}
	if f.Mistake.Source != "" {
		b.WriteString("mistake " + f.Mistake.Source + "\n")
	}
	for _, a := range f.Ask {
		b.WriteString("ask " + a.Source + "\n")
	}
	if len(f.Ask) > 0 {
		return b.String(), nil
	}
	usual, err := bounds.Usual(start)
	return b.String() + (&bounds.Bounds{Commands: usual}).String(), err
}

// inFigure returns the figure's scenario up to the time at which the search starts.
func (f *Find) inFigure(l *Lesson, protocol func(name string) *engine.Protocol) (*scenario.Script, error) {
	figure, ok := l.Figure(f.Figure.Source)
	if !ok {
		return nil, fmt.Errorf("unknown figure %q", f.Figure)
	}
	script, err := scenario.Parse(figure.Text, protocol)
	if err != nil {
		return nil, fmt.Errorf("figure: %w", err)
	}
	if script.Cluster.Protocol.Program != nil { // the server would have to run it
		return nil, fmt.Errorf("figure: %s has a program, which a find block can't start from; readers can use Find a bad run in the player", f.Figure)
	}
	if script.Cluster.Protocol.System != nil {
		return nil, fmt.Errorf("figure: %s is a system, which has too many states for a find block", f.Figure)
	}
	from, err := engine.ParseDuration(f.From.Source)
	if err != nil {
		return nil, fmt.Errorf("from: %w", err)
	}
	run, err := scenario.Run(script)
	if err != nil {
		return nil, fmt.Errorf("figure: %w", err)
	}
	take := scenario.Take{Name: scenario.Main, Until: engine.Time(from)}
	for _, a := range run.Main().Recording().Actions() {
		if a.At.At <= take.Until {
			take.Actions = append(take.Actions, a)
		}
	}
	script.Head = nil // the figure's description doesn't apply to a counterexample
	return script.Recorded([]scenario.Take{take}), nil
}

// inCluster returns the protocol's default cluster for model checking, with the block's settings applied.
func (f *Find) inCluster(_ *Lesson, protocol func(name string) *engine.Protocol) (*scenario.Script, error) {
	name, words, _ := strings.Cut(f.Cluster.Source, " ")
	p := protocol(name)
	if p == nil || p.System != nil {
		return nil, fmt.Errorf("cluster: unknown protocol %q%s", name, scenario.SuggestProtocol(name))
	}
	script, err := bounds.SmallBut(p, words)
	if err != nil {
		return nil, fmt.Errorf("cluster: %w", err)
	}
	return script, nil
}

// searchOf converts a challenge's proof to a search that the reader can repeat.
func searchOf(text string, start *scenario.Script, rules *challenge.Rules) (*Find, error) {
	p := start.Cluster.Protocol
	x, err := proof.Parse(p, text)
	if err != nil {
		return nil, err
	}
	if x.Tried() == 0 {
		return nil, errors.New("the proof has no recorded result")
	}
	c, err := challenge.New(start, rules)
	if err != nil {
		return nil, err
	}
	question, err := x.Question(c)
	return &Find{Protocol: p, Question: question, Goal: true, States: x.Tried(), Title: Text{Source: x.Within(c)}}, err
}
