package pages

import (
	"unicode"
	"unicode/utf8"

	"quorumlab/server/catalog"
)

// Glossary is the page that defines the site's terms.
type Glossary struct {
	Frame
	Definitions []catalog.Definition // in alphabetical order
}

// A letterGroup is the glossary entries that start with one letter, or with a digit.
type letterGroup struct {
	heading, id string
	entries     []catalog.Definition
}

func (m Glossary) groups() []letterGroup {
	var groups []letterGroup
	for _, d := range m.Definitions {
		heading, id := "0–9", "letter-0"
		if first, _ := utf8.DecodeRuneInString(d.Term); unicode.IsLetter(first) {
			heading, id = string(unicode.ToUpper(first)), "letter-"+string(unicode.ToLower(first))
		}
		if len(groups) == 0 || groups[len(groups)-1].id != id {
			groups = append(groups, letterGroup{heading: heading, id: id})
		}
		last := &groups[len(groups)-1]
		last.entries = append(last.entries, d)
	}
	return groups
}

// figureTitle returns the text of a link to a term's figure.
func (f Frame) figureTitle(link *catalog.FigureLink) string {
	if link.Run != nil {
		return link.Run.Title()
	}
	return Put(f.Words.Glossary.InLesson, "lesson", link.Lesson.Name)
}
