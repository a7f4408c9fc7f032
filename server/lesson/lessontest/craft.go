package lessontest

import (
	"regexp"
	"slices"
	"strings"

	"quorumlab/server/lesson"
)

// What a lesson is made of, and how it is written.
const (
	hookMax      = 80 // words before the first figure
	sentenceMax  = 28 // words
	figuresMin   = 2
	figuresMax   = 10
	questionsAll = 3
)

// Craft finds where a lesson is not written as lessons are.
func Craft(l *lesson.Lesson) lesson.Problems {
	c := &checker{lesson: l}
	c.parts()
	c.hook()
	for _, f := range l.Figures() {
		if slices.Contains(strings.Fields(strings.ToLower(f.Title.Source)), "and") {
			c.problem(f.Title.Line, "title: state a single idea, without \"and\"")
		}
		if pictured.MatchString(f.Alt.Source) {
			c.problem(f.Alt.Line, "alt: describe the state of the nodes, without saying that it is a picture")
		}
	}
	for _, t := range append([]lesson.Text{l.Head.Title, l.Head.Kills}, l.Head.Know...) {
		c.style(line{t.Line, lesson.Plain(t.Source)})
	}
	for _, b := range l.Blocks {
		for _, s := range c.said(b) {
			c.style(line{s.at, lesson.Plain(s.text)})
		}
	}
	c.letters()
	return c.problems
}

// Said finds where texts that stand outside of any lesson are not written as those of lessons are.
func Said(l *lesson.Lesson, texts []*lesson.Text) lesson.Problems {
	c := &checker{lesson: l}
	for _, t := range texts {
		c.style(line{t.Line, lesson.Plain(t.Source)})
	}
	for _, b := range l.Blocks {
		for _, s := range c.said(b) {
			c.style(line{s.at, lesson.Plain(s.text)})
		}
	}
	return c.problems
}

var pictured = regexp.MustCompile(`(?i)\b(image|picture|figure) (of|shows)\b`)

// parts are how many there are of each.
func (c *checker) parts() {
	l := c.lesson
	count := func(what string, n, least, most int) {
		if n < least || n > most {
			c.problem(1, "expected %s, not %d", what, n)
		}
	}
	asked := 0 // draws that are guessed first: a figure of their own kind, and a prediction
	for _, b := range l.Blocks {
		if guessed(b) {
			asked++
		}
	}
	count("two to ten figures", len(l.Figures())+asked, figuresMin, figuresMax)
	counting := slices.DeleteFunc(l.Predictions(), func(p *lesson.Predict) bool { return !p.Counts() })
	count("at least one prediction without a name", len(counting)+asked, 1, 1<<10)
	count("at least one challenge", len(l.Challenges()), 1, 1<<10)
	count("three questions", len(l.Questions()), questionsAll, questionsAll)
	models, earlier := 0, 0
	for _, b := range l.Blocks {
		if _, ok := b.(*lesson.Model); ok {
			models++
		}
	}
	count("one model block", models, 1, 1)
	for _, q := range l.Questions() {
		if q.From.Source != "" {
			earlier++
		}
	}
	if l.Head.Order > 1 && earlier == 0 {
		c.problem(1, "no review question: add a question whose from is the ID of an earlier lesson")
	}
	for _, q := range l.Predictions() {
		if len(q.Explain) == 0 {
			c.problem(q.Line, "missing explanation: add a paragraph after the prediction")
		}
	}
}

// hook is short, and a figure follows it.
func (c *checker) hook() {
	words := len(strings.Fields(c.lesson.Lede()))
	if words == 0 || words > hookMax {
		c.problem(1, "expected an introduction of 1 to %d words before the first figure, not %d", hookMax, words)
	}
	for _, b := range c.lesson.Blocks {
		if p, ok := b.(*lesson.Prose); ok && p.Lede {
			continue
		}
		if _, ok := b.(*lesson.Figure); !ok && !guessed(b) {
			c.problem(1, "expected a figure right after the introduction")
		}
		return
	}
}

// guessed tells whether a part is draws with a question before them.
func guessed(b lesson.Block) bool {
	d, ok := b.(*lesson.Draws)
	return ok && len(d.Options) > 0
}

// A line is something said at a line of the file.
type line struct {
	at   int
	text string
}

// said is all that a block says in words, as Markdown.
func (c *checker) said(b lesson.Block) []line {
	var ls []line
	add := func(ts ...lesson.Text) {
		for _, t := range ts {
			if t.Source != "" {
				ls = append(ls, line{t.Line, t.Source})
			}
		}
	}
	answers := func(as []lesson.Answer) {
		for _, a := range as {
			if catchAll.MatchString(a.Text.Source) {
				c.problem(a.Text.Line, "replace this catch-all option with a specific answer: %s", start(a.Text.Source))
			}
			add(a.Text, a.Why)
		}
	}
	switch b := b.(type) {
	case *lesson.Heading:
		add(b.Text)
	case *lesson.Prose:
		ls = append(ls, paragraphs(b.Line, b.Source)...)
	case *lesson.Note:
		ls = append(ls, paragraphs(b.Line, b.Source)...)
	case *lesson.Figure:
		add(b.Title, b.Alt)
		for _, a := range b.Acts {
			add(a.Label)
		}
		for _, s := range b.Slider {
			add(s.Label)
		}
		for _, s := range b.Switch {
			add(s.Label)
		}
	case *lesson.Predict:
		add(b.Ask, b.Saw.Ask)
		answers(b.Answers())
		answers(b.Saw.Options)
		for _, e := range b.Explain {
			ls = append(ls, c.said(e)...)
		}
	case *lesson.Challenge:
		add(b.Ask, b.Won)
		add(b.Hints...)
	case *lesson.Question:
		add(b.Ask)
		answers(b.Options)
	case *lesson.Draws:
		add(b.Ask, b.Fewer, b.Enough, b.Together)
		answers(b.Answers())
	case *lesson.Experiment:
		add(b.Title, b.Runs, b.Ask)
	case *lesson.Exercise:
		add(b.Ask...)
		add(b.Solution...)
	case *lesson.Find:
		add(b.Title)
	case *lesson.Cases:
		add(b.Ask, b.So, b.Otherwise)
		for _, one := range b.Cases {
			add(one.Text, one.Why)
		}
	case *lesson.Incidents:
		add(b.Ask)
		for _, s := range b.Suspects {
			add(s.Text)
		}
		for _, r := range b.Runs {
			add(r.Why)
		}
	case *lesson.Model:
		add(b.Real, b.Out, b.Time, b.Fitted)
		for _, f := range b.Search {
			add(f.Title)
		}
	}
	return ls
}

// paragraphs are those of a text that begins at a line.
func paragraphs(at int, source string) []line {
	var ls []line
	for paragraph := range strings.SplitSeq(source, "\n\n") {
		ls = append(ls, line{at, paragraph})
		at += strings.Count(paragraph, "\n") + 2
	}
	return ls
}

var (
	forbidden = regexp.MustCompile(`(?i)\b(simply|just|of course|let['’]s|obviously|incorrect|remember that)\b`)
	catchAll  = regexp.MustCompile(`(?i)\b(all|none|both|any) of (these|the above)\b`)
	sentence  = regexp.MustCompile(`[.?!:;]["')]*(?:\s|$)`)
)

// style is how a sentence is written.
func (c *checker) style(l line) {
	if strings.Contains(l.text, "!") && !strings.Contains(l.text, "!=") {
		c.problem(l.at, "avoid exclamation marks: %s", start(l.text))
	}
	if word := forbidden.FindString(l.text); word != "" {
		c.problem(l.at, "avoid %q: %s", strings.ToLower(word), start(l.text))
	}
	for _, s := range sentence.Split(l.text, -1) {
		if n := len(strings.Fields(s)); n > sentenceMax {
			c.problem(l.at, "sentence is too long (%d words, limit %d): %s", n, sentenceMax, start(s))
		}
	}
}

// start is enough of a text to find it.
func start(text string) string {
	words := strings.Fields(text)
	if len(words) <= 8 {
		return strings.Join(words, " ")
	}
	return strings.Join(words[:8], " ") + " …"
}

// letters sees to it that the right options don't all bear one letter.
func (c *checker) letters() {
	var right []string
	note := func(as []lesson.Answer) {
		for i, a := range as {
			if a.Right {
				right = append(right, lesson.Letter(i))
			}
		}
	}
	for _, p := range c.lesson.Predictions() {
		note(p.Answers())
	}
	for _, b := range c.lesson.Blocks {
		if d, ok := b.(*lesson.Draws); ok {
			note(d.Answers())
		}
	}
	for _, q := range c.lesson.Questions() {
		note(q.Options)
	}
	if len(right) > 2 && len(slices.Compact(slices.Clone(right))) == 1 {
		c.problem(1, "every correct answer is option %s; vary the order", right[0])
	}
}
