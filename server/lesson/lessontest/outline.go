package lessontest

import (
	"slices"
	"strings"
	"unicode/utf8"

	"quorumlab/server/internal/content/glossary"
	"quorumlab/server/lesson"
)

// Limits of the outline.
const (
	keyTermsMin       = 3
	pseudocodeColumns = 44 // what fits on a phone
	shortAnswerMin    = 45 // words; about 75 take 30 seconds to say
	shortAnswerMax    = 95
)

// Outline reports what a lesson lacks of the outline that all built-in lessons follow. It does not apply to other lessons.
func Outline(l *lesson.Lesson) lesson.Problems {
	c := &checker{lesson: l}
	if !strings.Contains(l.Head.Title.Source, ": ") {
		c.problem(l.Head.Title.Line, `title: give the topic, then the insight: "Paxos: why a proposer can't always propose its own value"`)
	}
	c.keyTerms()
	c.pseudocode()
	if !slices.ContainsFunc(l.Blocks, func(b lesson.Block) bool { h, ok := b.(*lesson.Heading); return ok && h.Text.Source == "In production" }) {
		c.problem(1, `expected a section "In production"`)
	}
	if len(l.Exercises()) != 1 {
		c.problem(1, "expected one exercise block, not %d", len(l.Exercises()))
	}
	if l.Head.Interview == nil {
		c.problem(1, "expected interview, with ask and answer, in the front matter")
	} else if n := len(strings.Fields(l.Head.Interview.Answer.Source)); n < shortAnswerMin || n > shortAnswerMax {
		c.problem(l.Head.Interview.Answer.Line, "answer: expected %d to %d words, not %d", shortAnswerMin, shortAnswerMax, n)
	}
	if !slices.ContainsFunc(l.Head.Sources, func(s lesson.Text) bool { return strings.Contains(s.HTML, `href="http`) }) {
		c.problem(1, "sources: expected at least one link")
	}
	return c.problems
}

// keyTerms requires bold terms, each with a definition that the page can show.
func (c *checker) keyTerms() {
	words := c.lesson.Words()
	if len(words) < keyTermsMin {
		c.problem(1, "expected at least %d terms in bold, not %d", keyTermsMin, len(words))
	}
	for _, word := range words {
		if _, known := glossary.Builtin().Lookup(word.Source); !known && !c.isLinked(word.Source) {
			c.problem(word.Line, "%q is bold, but not in the glossary; add it there, or write [**%[1]s**](term:ENTRY)", word.Source)
		}
	}
}

// isLinked reports whether the lesson has a bold term inside an explicit link to the glossary.
func (c *checker) isLinked(term string) bool {
	for _, b := range c.lesson.Blocks {
		if slices.ContainsFunc(c.said(b), func(l line) bool { return strings.Contains(l.text, "[**"+term+"**](term:") }) {
			return true
		}
	}
	return false
}

func (c *checker) pseudocode() {
	if len(c.lesson.Pseudocode) == 0 {
		c.problem(1, "expected the rule as a pseudocode block")
	}
	for _, code := range c.lesson.Pseudocode {
		for i, text := range strings.Split(code.Source, "\n") {
			if n := utf8.RuneCountInString(text); n > pseudocodeColumns {
				c.problem(code.Line+1+i, "a line of pseudocode has %d characters; at most %d fit on a phone", n, pseudocodeColumns)
			}
		}
	}
}
