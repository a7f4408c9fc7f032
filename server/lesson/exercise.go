package lesson

// An Exercise asks for a written answer, and has a model solution.
type Exercise struct {
	Line     int   `yaml:"-"`
	Number   int   `yaml:"-"`
	Ask      Lines `yaml:"ask"`      // paragraphs
	Solution Lines `yaml:"solution"` // paragraphs
}

func (*Exercise) block() {}

// Exercises returns the lesson's exercises, in order.
func (l *Lesson) Exercises() []*Exercise { return blocks[*Exercise](l) }

func (p *parser) exercise(line int, text string) Block {
	b := &Exercise{Line: line, Number: len(p.lesson.Exercises()) + 1}
	if p.decode(line, text, b) {
		for i := range b.Ask {
			p.inline(&b.Ask[i])
		}
		l, open := p.lesson, len(p.lesson.Attachments)
		for i := range b.Solution {
			p.inline(&b.Solution[i])
		}
		if l.HoldsAnswers() {
			l.Attachments, l.HeldAttachments = l.Attachments[:open], append(l.HeldAttachments, l.Attachments[open:]...)
		}
	}
	return b
}

// A ShortAnswer is the lesson's topic as an interview question, with an answer that takes about 30 seconds to say.
type ShortAnswer struct {
	Ask    Text `yaml:"ask"`
	Answer Text `yaml:"answer"`
}
