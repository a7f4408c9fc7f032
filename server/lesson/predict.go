package lesson

import (
	"cmp"
	"slices"
	"strconv"
)

// How many there are to choose from.
const (
	optionsMin = 3
	optionsMax = 5
	sawOptions = 3
)

// Counts reports whether the prediction is part of the lesson's progress, homework and class plan. One with a name is not, so adding it
// changes no saved answer and no grade.
func (b *Predict) Counts() bool { return b.Name.Source == "" }

// ID follows "predict-" in the prediction's anchor, and in the name of its saved answer.
func (b *Predict) ID() string { return cmp.Or(b.Name.Source, strconv.Itoa(b.Number)) }

// identify numbers a prediction that counts, and checks the name of any other.
func (p *parser) identify(b *Predict) {
	earlier := p.lesson.Predictions()
	if b.Counts() {
		b.Number = len(slices.DeleteFunc(earlier, func(e *Predict) bool { return !e.Counts() })) + 1
		return
	}
	p.name(b.Name, "name")
	if first := b.Name.Source[0]; '0' <= first && first <= '9' {
		p.problem(b.Name.Line, "name: begin with a letter, not %s", b.Name)
	}
	if slices.ContainsFunc(earlier, func(e *Predict) bool { return e.Name.Source == b.Name.Source }) {
		p.problem(b.Name.Line, "duplicate prediction name %q", b.Name)
	}
	if b.Saw.Ask.Source != "" {
		p.problem(b.Saw.Ask.Line, "saw: a prediction with a name has no follow-up")
	}
}

func (p *parser) predict(line int, text string) Block {
	b := &Predict{Line: line}
	decoded := p.decode(line, text, b)
	p.identify(b)
	if !decoded {
		return b
	}
	p.figureOf(b.Figure)
	p.inline(&b.Ask)
	p.moment(b.From, "from")
	p.moment(b.Until, "until")
	as := b.Answers()
	p.answers(line, as, optionsMin, optionsMax)
	for i := range as {
		b.Options[i].Answer = as[i]
		p.see(as[i], b.Figure, b.BranchOf(&b.Options[i]))
	}
	if b.HidePast && b.Branching() {
		p.problem(line, "hide-past does not work with options that have branches, because they replay the past")
	}
	if b.Saw.Ask.Source == "" {
		if b.Counts() && !b.Branching() {
			p.problem(line, "missing saw, the follow-up question about what the run showed")
		}
		return b
	}
	p.inline(&b.Saw.Ask)
	p.answers(b.Saw.Ask.Line, b.Saw.Options, sawOptions, sawOptions)
	for i := range b.Saw.Options {
		p.see(b.Saw.Options[i], b.Figure, b.Branch)
	}
	return b
}

// see is a link to the event that an answer is about.
func (p *parser) see(a Answer, figure, branch Text) {
	p.moment(a.See, "see")
	if a.See.Source != "" {
		p.lesson.Links = append(p.lesson.Links, Link{a.See.Line, figure.Source, branch.Source, a.See.Source})
	}
}

// answers are from least to most, and one of them is right.
func (p *parser) answers(line int, as []Answer, least, most int) {
	if len(as) < least || len(as) > most {
		if least == most {
			p.problem(line, "options: expected %d, not %d", least, len(as))
		} else {
			p.problem(line, "options: expected %d to %d, not %d", least, most, len(as))
		}
	}
	right := 0
	for i := range as {
		p.inline(&as[i].Text)
		p.inline(&as[i].Why)
		if as[i].Right {
			right++
		}
	}
	if right != 1 {
		p.problem(line, "options: exactly one must have right: true, not %d", right)
	}
}

func (p *parser) question(line int, text string) Block {
	b := &Question{Line: line, Number: len(p.lesson.Questions()) + 1}
	if !p.decode(line, text, b) {
		return b
	}
	p.inline(&b.Ask)
	p.answers(line, b.Options, optionsMin, optionsMax)
	for _, o := range b.Options {
		if o.See.Source != "" {
			p.problem(o.See.Line, "see: a question has no figure; put a link in why instead")
		}
	}
	return b
}

func (p *parser) model(line int, text string) Block {
	b := &Model{Line: line}
	if p.decode(line, text, b) {
		for _, t := range []*Text{&b.Real, &b.Out, &b.Time, &b.Fitted} {
			p.inline(t)
		}
		for i, f := range b.Search {
			f.Line, f.Number = f.Title.Line, len(p.lesson.Finds())+i+1
			p.search(f)
		}
	}
	return b
}
