package pages

import (
	"strconv"

	"quorumlab/server/catalog"
)

// The English text of the deprecated fields of Words. English returns it, for programs that put it on pages of their own. The
// built-in pages omit it, and show a deprecated field only when a program has given it other text.
const (
	englishLessonsAbout = "5–15 minutes each. Your progress stays in this browser."
	englishFinishedOne  = "You have finished one."
	englishFinishedMany = "You have finished {n}."
	englishLessonsLede  = "Each lesson ends one misconception: you predict, you run it, you make something happen. Later ones need earlier ones; the path is in an order that works."
	englishPart         = "Part {number}"
	englishNeeds        = "needs"
	englishNeedsNothing = "needs nothing before it"
	englishPlayLede     = "Each of these is a live run of a whole cluster. Play it, stop it, step back, crash a node, cut the network, and write your own."
)

// withDeprecated sets the deprecated fields of w to their English text.
func withDeprecated(w *Words) *Words {
	w.Home.LessonsAbout = englishLessonsAbout
	w.Home.Finished = Plural{englishFinishedOne, englishFinishedMany}
	w.Home.EmbedHeading = "Embed a figure"
	w.Home.EmbedAbout = "Two lines put the figure above on a page of yours, anywhere. Every page of the playground has the lines of its own run."
	w.Lessons.Lede = englishLessonsLede
	w.Lessons.Part = englishPart
	w.Lessons.Needs = englishNeeds
	w.Lessons.NeedsNothing = englishNeedsNothing
	w.Play.Lede = englishPlayLede
	return w
}

// customized reports whether a program has given a deprecated field text of its own.
func customized(text, english string) bool { return text != "" && text != english }

// partTitle is the title of the part with index i, after its number if LessonsWords.Part is customized.
func (m Lessons) partTitle(i int, part catalog.Part) string {
	if !customized(m.Words.Lessons.Part, englishPart) {
		return part.Title
	}
	return Put(m.Words.Lessons.Part, "number", strconv.Itoa(i+1)) + ": " + part.Title
}

// nameOf is the name of the lesson with that ID, or the ID if the path has no such lesson.
func (m Lessons) nameOf(id string) string {
	for _, l := range m.Path {
		if l.ID == id {
			return l.Name
		}
	}
	return id
}
