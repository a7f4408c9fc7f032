package lesson

import (
	"regexp"
	"strings"
)

// explained matches a term that the text defines: **leader**.
var explained = regexp.MustCompile(`\*\*([^*\n]+)\*\*`)

// explainedTerms returns the start and end offsets of each bold term in Markdown source, excluding the asterisks.
func explainedTerms(source string) [][2]int {
	var places [][2]int
	for _, m := range explained.FindAllStringSubmatchIndex(source, -1) {
		places = append(places, [2]int{m[2], m[3]})
	}
	return places
}

// Words returns the terms that the lesson defines, in order.
func (l *Lesson) Words() []Text {
	var words []Text
	add := func(line int, source string) {
		for _, at := range explainedTerms(source) {
			words = append(words, Text{Source: source[at[0]:at[1]], Line: line + strings.Count(source[:at[0]], "\n")})
		}
	}
	var block func(b Block)
	block = func(b Block) {
		switch b := b.(type) {
		case *Prose:
			add(b.Line, b.Source)
		case *Note:
			add(b.Line, b.Source)
		case *Predict:
			for _, e := range b.Explain {
				block(e)
			}
		}
	}
	for _, b := range l.Blocks {
		block(b)
	}
	return words
}
