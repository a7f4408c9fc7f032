package experiment

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/typed"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A parser parses an experiment line by line.
type parser struct {
	*Experiment
	varied  []varied
	draws   []draw
	known   map[string]string // the variables defined so far
	beneath []placed          // parsed last, once all measures are known
}

// A varied is a variable with one value per axis position.
type varied struct {
	name   string
	values []string
}

// A draw is a variable that is sampled for each trial.
type draw struct {
	line  int
	name  string
	among []string // the choices, or a single distribution that may contain variables
}

// A placed is a tokenized line with its line number.
type placed struct {
	line  int
	words []engine.Word
}

// Parse parses an experiment. protocol looks up a protocol by name and returns nil if it is unknown. Errors are of type
// *scenario.Error.
func Parse(text string, protocol func(name string) *engine.Protocol) (*Experiment, error) {
	if scenario.IsRecording(text) {
		return nil, scenario.OnLine(1, sim.ErrReadOnly)
	}
	if len(text) > scenario.TextMax {
		return nil, &scenario.Error{Text: say.Sprintf("the text is too large: %d bytes (limit %d)", len(text), scenario.TextMax)}
	}
	r := parser{Experiment: &Experiment{Trials: trialsUsual}, known: map[string]string{}}
	for i, l := range strings.Split(scenario.Text(text), "\n") {
		if err := r.line(i+1, strings.TrimRight(l, " \t\r")); err != nil {
			return nil, scenario.OnLine(i+1, err)
		}
	}
	for _, missing := range []struct {
		is   bool
		line string
	}{{r.Name == "", "experiment NAME"}, {len(r.varied) == 0, "vary latency 5ms 10ms"}, {len(r.Measures) == 0, "measure split not leader term=1"}} {
		if missing.is {
			return nil, &scenario.Error{Line: len(r.source), Text: say.Sprintf("a required line is missing; add one such as `%s`", missing.line)}
		}
	}
	r.Varied, r.Values = r.varied[0].name, r.varied[0].values
	if err := r.prepare(protocol); err != nil {
		return nil, err
	}
	for _, b := range r.beneath {
		if err := r.publish(b.words); err != nil {
			return nil, scenario.OnLine(b.line, err)
		}
	}
	return r.Experiment, nil
}

func (r *parser) line(n int, text string) error {
	words, err := scenario.Words(text)
	if err != nil {
		return err
	}
	verb := ""
	if len(words) > 0 && words[0].Key == "" && !words[0].Quoted {
		verb = words[0].Value
	}
	if _, err := substitute(text, r.known, nil); err != nil {
		return err
	}
	l := line{text: text, own: true}
	for _, d := range r.draws {
		if with, _ := substitute(text, r.known, map[string]string{d.name: ""}); with != text {
			l.drawn = true
		}
	}
	switch {
	case verb == "experiment":
		err = r.begin(words)
	case len(words) == 0:
		l.own = false
	case r.Name == "":
		return say.Errorf("column %d: the first line must name the experiment, such as `experiment split-vote`, not %s", words[0].Column, words[0])
	case verb == "vary":
		err = r.vary(words[1:])
	case verb == "draw":
		err = r.draw(n, words[1:])
	case verb == "measure":
		err = r.measure(n, text, words[1:])
	case verb == "beneath":
		r.beneath = append(r.beneath, placed{n, words[1:]})
	case verb == "within":
		err = r.within(words[1:])
	case verb == "expect" || verb == "branch":
		return say.Errorf("column %d: %s lines are not allowed in an experiment, which measures a single run", words[0].Column, verb)
	default:
		l.own = false
	}
	if l.own && l.drawn && err == nil {
		return say.Errorf("%s: drawn values are only allowed in actions and run lines", verb)
	}
	r.source = append(r.source, l)
	return err
}

func (r *parser) begin(words []engine.Word) error {
	switch {
	case r.Name != "":
		return say.Errorf("duplicate experiment line")
	case len(words) < 2 || words[1].Key != "" || !isName(words[1].Value):
		return say.Errorf("experiment: expected a name of lowercase letters, digits and hyphens")
	}
	r.Name = words[1].Value
	for _, w := range words[2:] {
		if w.Key != "trials" {
			return say.Errorf("column %d: experiment: expected trials=, not %s", w.Column, w)
		}
		n, err := ParseTrials(w.Value)
		if err != nil {
			return say.Errorf("column %d: experiment: trials: %w", w.Column, err)
		}
		r.Trials = n
	}
	return nil
}

// ParseTrials parses a number of trials, from 1 to trialsMax.
func ParseTrials(s string) (uint64, error) {
	n, err := strconv.ParseUint(typed.ASCII(s), 10, 64)
	if err != nil || n < 1 || n > trialsMax {
		return 0, say.Errorf("expected an integer from 1 to %d, not %s", trialsMax, engine.Quote(s))
	}
	return n, nil
}

// name defines a new variable.
func (r *parser) name(verb string, words []engine.Word) (string, error) {
	if len(words) == 0 || words[0].Key != "" || !isName(words[0].Value) {
		return "", say.Errorf("%s: expected a name of lowercase letters, digits and hyphens", verb)
	}
	name := words[0].Value
	if _, twice := r.known[name]; twice {
		return "", say.Errorf("column %d: %s: $%s is already defined; choose another name", words[0].Column, verb, name)
	}
	r.known[name] = ""
	return name, nil
}

func (r *parser) vary(words []engine.Word) error {
	name, err := r.name("vary", words)
	if err != nil {
		return err
	}
	v := varied{name: name}
	for _, w := range words[1:] {
		if w.Key != "" {
			return say.Errorf("column %d: vary: expected a value, not %s", w.Column, w)
		}
		v.values = append(v.values, engine.Quote(w.Value))
	}
	switch n := len(v.values); {
	case n < 1 || n > valuesMax:
		return say.Errorf("vary: expected 1 to %d values, not %d", valuesMax, n)
	case len(r.varied) > 0 && n != len(r.varied[0].values):
		return say.Errorf("vary: expected the same number of values as $%s (%d), not %d", r.varied[0].name, len(r.varied[0].values), n)
	}
	r.varied = append(r.varied, v)
	return nil
}

func (r *parser) draw(n int, words []engine.Word) error {
	name, err := r.name("draw", words)
	if err != nil {
		return err
	}
	var among []string
	for _, w := range words[1:] {
		if w.Key != "" {
			return say.Errorf("column %d: draw: expected a value, not %s", w.Column, w)
		}
		among = append(among, w.Value)
	}
	if len(among) == 0 || len(among) > valuesMax {
		return say.Errorf("draw: expected a name and a distribution such as 0ms..75ms, or 2 to %d values such as c1 c2", valuesMax)
	}
	r.draws = append(r.draws, draw{n, name, among})
	return nil
}

func (r *parser) measure(n int, text string, words []engine.Word) error {
	if len(words) < 2 || words[0].Key != "" || !isName(words[0].Value) {
		return say.Errorf("measure: expected a name of lowercase letters, digits and hyphens, and a goal")
	}
	if name := words[0].Value; name == "x" || name == "cut" {
		return say.Errorf("column %d: measure: the name %s is reserved; choose another", words[0].Column, name)
	}
	for _, m := range r.Measures {
		if m.Name == words[0].Value {
			return say.Errorf("column %d: measure: %s is already defined on line %d; choose another name", words[0].Column, m.Name, m.line)
		}
	}
	goal := text[words[1].Column-1 : commentStart(text)]
	r.Measures = append(r.Measures, Measure{Name: words[0].Value, Text: strings.TrimSpace(goal), line: n, column: words[1].Column - 1})
	return nil
}

func (r *parser) within(words []engine.Word) error {
	if r.Within != nil {
		return say.Errorf("duplicate within line")
	}
	t := &Tolerance{At: map[string]engine.PerMillion{}, Trials: r.Trials}
	if len(words) == 0 || words[0].Key != "" {
		return say.Errorf("within: expected a default tolerance first, such as 0.3%%")
	}
	for i, w := range words {
		var err error
		switch {
		case w.Key == "trials":
			t.Trials, err = ParseTrials(w.Value)
		case w.Key != "":
			t.At[w.Key], err = engine.ParsePerMillion(w.Value)
		case i == 0:
			t.Usual, err = engine.ParsePerMillion(w.Value)
		default:
			err = say.Errorf("expected an axis value and its tolerance, such as 5ms=20%%, not %s", w)
		}
		if err != nil {
			return say.Errorf("column %d: within: %w", w.Column, err)
		}
	}
	r.Within = t
	return nil
}

// publish parses the arguments of a beneath line.
func (r *parser) publish(words []engine.Word) error {
	if len(words) < 3 || !words[0].Quoted || words[1].Key != "" {
		return say.Errorf(`beneath: expected a source in quotes, a measure, and values such as 5ms=12%%`)
	}
	c := Curve{Source: words[0].Value, Measure: -1}
	var names []string
	for i := range r.Measures {
		names = append(names, r.Measures[i].Name)
		if r.Measures[i].Name == words[1].Value {
			c.Measure = i
		}
	}
	if c.Measure < 0 {
		return say.Errorf("column %d: beneath: expected %s, not %s", words[1].Column, engine.OneOf(names), words[1])
	}
	for _, w := range words[2:] {
		if w.Key == "" {
			return say.Errorf("column %d: beneath: expected an axis value and its published result, such as 5ms=12%%, not %s", w.Column, w)
		}
		if w.Key == "fitted" {
			c.Fitted = w.Value
			continue
		}
		is, err := r.Measures[c.Measure].parse(w.Value)
		if err != nil {
			return say.Errorf("column %d: beneath: %s: %w", w.Column, w.Key, err)
		}
		c.Points = append(c.Points, Published{w.Key, is})
	}
	r.Curves = append(r.Curves, c)
	return nil
}

// parse parses a value in the measure's unit.
func (m *Measure) parse(s string) (int64, error) {
	switch {
	case !m.number || m.expect.Goal.Share:
		share, err := engine.ParsePerMillion(s)
		return int64(share), err
	case m.Timed():
		d, err := engine.ParseDuration(s)
		return int64(d), err
	}
	n, err := strconv.ParseInt(typed.ASCII(s), 10, 64)
	if err != nil {
		return 0, say.Errorf("expected an integer, not %s", engine.Quote(s))
	}
	return n, nil
}
