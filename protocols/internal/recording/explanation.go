package recording

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// An Explanation is what a checker says about the failure that ends a recording. Each part is optional.
type Explanation struct {
	Title     string // replaces "assertion failed"; a few words in lower case, of at most TitleMax bytes
	Hint      string // what the evidence suggests is wrong
	Rule      string // the rule of the protocol that was broken
	Symptom   string // what the user's own test made of the run
	Lesson    string // the name of the lesson that teaches the rule; see [IsLessonName]
	Citations []Citation
}

// A part is a line of an explanation that has one text.
type part struct {
	keyword string
	text    *string
}

func (x *Explanation) parts() []part {
	return []part{{"title", &x.Title}, {"hint", &x.Hint}, {"rule", &x.Rule}, {"symptom", &x.Symptom}, {"lesson", &x.Lesson}}
}

// part returns the text that a keyword sets, or nil.
func (x *Explanation) part(keyword string) *string {
	for _, p := range x.parts() {
		if p.keyword == keyword {
			return p.text
		}
	}
	return nil
}

// IsLessonName reports whether a name can be the last part of a lesson's address.
func IsLessonName(name string) bool {
	return name != "" && len(name) <= NameMax && strings.Trim(name, "abcdefghijklmnopqrstuvwxyz0123456789-") == ""
}

// A Citation points at one end of a message, or else at a step.
type Citation struct {
	Message int    // its ID, or 0
	Step    int    // the index of a step, if Message is 0
	Landed  bool   // its arrival or loss is meant, and not its sending; the message is not in flight
	Text    string // one sentence, not empty
}

// Cite is the keyword of a citation. Among a player's reasons, it names the moment of the citation at which the recording opens.
const Cite = "cite"

// CitedStep returns the index of the step that a citation points at.
func (r *Recording) CitedStep(c Citation) int {
	if c.Message == 0 {
		return c.Step
	}
	if c.Landed {
		return r.Messages[c.Message-1].Landed
	}
	return r.Messages[c.Message-1].Sent
}

func (r *Recording) appendExplanation(b []byte) []byte {
	for _, p := range r.Explanation.parts() {
		if *p.text != "" {
			b = append(appendText(append(b, "  "+p.keyword...), *p.text), '\n')
		}
	}
	for _, c := range r.Explanation.Citations {
		b = append(b, "  "+Cite...)
		switch {
		case c.Message == 0:
			b = appendTime(append(b, " step "...), r.Steps[c.Step].At)
		case c.Landed:
			b = appendWord(appendID(b, "m", c.Message), "landed")
		default:
			b = appendWord(appendID(b, "m", c.Message), "sent")
		}
		b = append(appendText(b, c.Text), '\n')
	}
	return b
}

func (p *parser) explanationLine() {
	x, keyword := &p.Explanation, p.next("a keyword")
	switch {
	case !p.failed:
		p.failf("unexpected %s; it must follow a fail, panic or abort line", keyword)
	case keyword == Cite:
		x.Citations = append(x.Citations, p.citation())
	case *x.part(keyword) == "":
		*x.part(keyword) = p.filled("the " + keyword)
	default:
		p.failf("the failure already has a %s", keyword)
	}
	if len(x.Title) > TitleMax {
		p.failf("the title is longer than the limit of %d bytes", TitleMax)
	}
	if x.Lesson != "" && !IsLessonName(x.Lesson) {
		p.failf("expected a lesson's name such as elections, not %s", excerpt(x.Lesson))
	}
}

// stepAt reads a time, and returns the index of the step that has it.
func (p *parser) stepAt() int {
	at, err := engine.ParseTime(p.next("a time"))
	p.fail(err)
	step := slices.IndexFunc(p.Steps, func(s Step) bool { return s.At == at })
	if step < 0 {
		p.failf("no step has the time %s", string(appendTime(nil, at)))
	}
	return step
}

func (p *parser) citation() Citation {
	var c Citation
	if len(p.words) > 0 && p.words[0].Value == "step" {
		p.next("step")
		c.Step = p.stepAt()
	} else {
		c.Message = p.oldID("m", len(p.Messages))
		c.Landed = oneOf(&p.fields, "sent or landed", "sent", "landed") == "landed"
	}
	c.Text = p.filled("the citation's sentence")
	switch {
	case p.err != nil:
	case len(p.Explanation.Citations) == CitationsMax:
		p.failf("a failure can have at most %d citations", CitationsMax)
	case p.CitedStep(c) == Pending:
		p.failf("m%d has not landed; cite it as sent", c.Message)
	}
	return c
}
