package pages

import (
	"slices"

	"quorumlab/server/lesson"
)

// OutlineWords are the texts around a lesson's exercise, key terms and interview answer.
type OutlineWords struct {
	Exercise    string
	YourAnswer  string
	Solution    string
	KeyTerms    string
	ShortAnswer string
	Practice    string
}

func englishOutline() OutlineWords {
	return OutlineWords{
		Exercise:    "Written exercise",
		YourAnswer:  "Your answer (saved in this browser)",
		Solution:    "Model solution",
		KeyTerms:    "Key terms",
		ShortAnswer: "In an interview: the 30-second answer",
		Practice:    "Practice with an interview question",
	}
}

// keyTerms returns the glossary entries that the lesson introduces.
func (m Lesson) keyTerms() []lesson.Term {
	return slices.DeleteFunc(slices.Clone(m.Lesson.Terms), func(t lesson.Term) bool { return !t.Bold })
}
