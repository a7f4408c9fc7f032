package lesson

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/play/challenge"
)

// A Figure is a live run.
type Figure struct {
	Line    int      `yaml:"-"`
	Number  int      `yaml:"-"` // from 1, in the order of the text
	Text    string   `yaml:"-"` // of the scenario
	Name    Text     `yaml:"name"`
	Title   Text     `yaml:"title"`
	Alt     Text     `yaml:"alt"`
	From    Text     `yaml:"from,optional"`
	Stop    Text     `yaml:"stop,optional"`
	Speed   Text     `yaml:"speed,optional"`
	Window  Text     `yaml:"window,optional"`
	Branch  Text     `yaml:"branch,optional"`
	Compare []Text   `yaml:"compare,optional"`
	Against Text     `yaml:"against,optional"`
	View    []Text   `yaml:"view,optional"`
	Tools   []Text   `yaml:"tools,optional"`
	Acts    []Act    `yaml:"acts,optional"`
	Curtain *Curtain `yaml:"curtain,optional"`
	Slider  Sliders  `yaml:"slider,optional"`
	Switch  Switches `yaml:"switch,optional"`
	Spans   []Text   `yaml:"spans,optional"`
	Clocks  Text     `yaml:"clocks,optional"`

	Counters []Text `yaml:"counters,optional"` // nil shows all counters, and an empty list none
	Hide     []Text `yaml:"hide,optional"`
	Replaces []Text `yaml:"replaces,optional"` // figures that the lesson no longer has, whose anchors lead here

	sideBySide bool // see [Lesson.SideBySide]
}

// Lines are the scenario's lines above its output.
func (f *Figure) Lines() string {
	lines, _, _ := strings.Cut(f.Text, "\n----\n")
	return lines
}

// An Act is done by one press.
type Act struct {
	Label Text  `yaml:"label"`
	Do    Lines `yaml:"do"`
}

// Lines are scenario lines: one, or a list.
type Lines []Text

func (ls Lines) String() string {
	lines := make([]string, len(ls))
	for i, l := range ls {
		lines[i] = l.Source
	}
	return strings.Join(lines, "\n")
}

// A Curtain hides all but one client's view, in a branch that is drawn.
type Curtain struct {
	Client Text   `yaml:"client"`
	Among  []Text `yaml:"among"`
}

// Sliders are one, or a list.
type Sliders []Slider

// A Slider moves a number of the scenario's text.
type Slider struct {
	Label Text `yaml:"label"`
	Bind  Text `yaml:"bind"`
	Min   Text `yaml:"min"`
	Max   Text `yaml:"max"`
	Step  Text `yaml:"step"`
}

// Switches are one, or a list.
type Switches []Switch

// A Switch changes a word of the scenario's text.
type Switch struct {
	Label Text `yaml:"label"`
	Bind  Text `yaml:"bind"`
	On    Text `yaml:"on"`
}

// A Predict asks about a run before it is run.
type Predict struct {
	Line    int      `yaml:"-"`
	Number  int      `yaml:"-"` // from 1, among those that count; 0 for one with a name
	Explain []Block  `yaml:"-"` // *Prose and *Note: to be read after the run
	Name    Text     `yaml:"name,optional"`
	Figure  Text     `yaml:"figure"`
	Ask     Text     `yaml:"ask"`
	From    Text     `yaml:"from"`
	Until   Text     `yaml:"until"`
	Branch  Text     `yaml:"branch,optional"`
	Options []Option `yaml:"options"`
	Saw     Saw      `yaml:"saw,optional"` // none, where each option shows another run

	HidePast bool `yaml:"hide-past,optional"` // the figure does not go back before From until the reader has answered
}

// Saw asks what was to be seen.
type Saw struct {
	Ask     Text     `yaml:"ask"`
	Options []Answer `yaml:"options"`
}

// An Answer is one of several to choose from.
type Answer struct {
	Text  Text `yaml:"text"`
	Right bool `yaml:"right,optional"`
	Why   Text `yaml:"why"`
	See   Text `yaml:"see,optional"`

	// Revision is set, from 2 up, when the option's meaning has changed since readers could save it as their answer.
	Revision int `yaml:"revision,optional"`
}

// Value returns what a browser saves for the option with index i: its letter, followed by its revision if it has one.
func (a Answer) Value(i int) string {
	if a.Revision == 0 {
		return Letter(i)
	}
	return Letter(i) + strconv.Itoa(a.Revision)
}

// An Option is an answer that the run decides: that of its own branch, where it has one.
type Option struct {
	Answer `yaml:",inline"`
	Expect Text `yaml:"expect"`
	Branch Text `yaml:"branch,optional"`
}

// BranchOf is the branch that decides an option.
func (p *Predict) BranchOf(o *Option) Text {
	if o.Branch.Source != "" {
		return o.Branch
	}
	return p.Branch
}

// Branching tells whether an option has a branch of its own, which is run when it is chosen.
func (p *Predict) Branching() bool {
	return slices.ContainsFunc(p.Options, func(o Option) bool { return o.Branch.Source != "" })
}

// Answers are the options as answers.
func (p *Predict) Answers() []Answer {
	as := make([]Answer, len(p.Options))
	for i := range p.Options {
		as[i] = p.Options[i].Answer
	}
	return as
}

// A Challenge is something to make happen.
type Challenge struct {
	Line   int    `yaml:"-"`
	Number int    `yaml:"-"`
	Proof  string `yaml:"-"` // of an impossible one

	// Told are the rules in a reader's words, once Course.Tell has been called.
	Told challenge.Told `yaml:"-"`
	// Settings are those that it has sliders for, once that has been called.
	Settings []challenge.Setting `yaml:"-"`
	// Search is its proof, for the reader to do again, once that has been called.
	Search *Find `yaml:"-"`

	Name       Text    `yaml:"name"`
	Figure     Text    `yaml:"figure"`
	Ask        Text    `yaml:"ask"`
	Rules      Text    `yaml:"rules"`
	Tools      []Text  `yaml:"tools,optional"`
	Acts       []Act   `yaml:"acts,optional"`
	Impossible bool    `yaml:"impossible,optional"`
	Solve      Text    `yaml:"solve,optional"`
	Tricks     []Trick `yaml:"tricks,optional"`
	Hints      []Text  `yaml:"hints"`
	Won        Text    `yaml:"won"`

	// These are as in a Figure. They are not inherited from it, since a task often needs what the text left out.
	Counters []Text `yaml:"counters,optional"`
	Hide     []Text `yaml:"hide,optional"`
}

// A Trick is a script that looks as if it did it.
type Trick struct {
	Why Text  `yaml:"why"`
	Do  Lines `yaml:"do"`
}

// Par is how many actions the shortest script known has; 0 for what can't be done.
func (c *Challenge) Par() int {
	n := 0
	for line := range strings.Lines(c.Solve.Source) {
		if l := strings.TrimSpace(line); l != "" && !strings.HasPrefix(l, "#") && !strings.HasPrefix(l, "cluster ") {
			n++
		}
	}
	return n
}

// Verbs are what may be done: those that are named, else those of the budget.
func (c *Challenge) Verbs() []string {
	if len(c.Tools) > 0 {
		return texts(c.Tools)
	}
	var verbs []string
	for line := range strings.Lines(c.Rules.Source) {
		words := strings.Fields(line)
		if len(words) == 0 || words[0] != "budget" {
			continue
		}
		for _, w := range words[1:] {
			if verb, _, _ := strings.Cut(w, "="); verb != "set" { // settings have sliders
				verbs = append(verbs, verb)
			}
		}
	}
	return verbs
}

func texts(ts []Text) []string {
	ss := make([]string, len(ts))
	for i, t := range ts {
		ss[i] = t.Source
	}
	return ss
}

// A Question is one of three at the end.
type Question struct {
	Line    int      `yaml:"-"`
	Number  int      `yaml:"-"`
	Ask     Text     `yaml:"ask"`
	From    Text     `yaml:"from,optional"`
	Options []Answer `yaml:"options"`
}

// Model is the modelling note.
type Model struct {
	Line   int  `yaml:"-"`
	Real   Text `yaml:"real"`
	Out    Text `yaml:"out"`
	Time   Text `yaml:"time"`
	Fitted Text `yaml:"fitted"`

	Search Searches `yaml:"search,optional"` // that Real speaks of
}
