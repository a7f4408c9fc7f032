package catalog

import (
	"slices"

	"quorumlab/server/internal/content/glossary"
)

// A Definition is a glossary entry, with links to what this site has on it.
type Definition struct {
	Term, Anchor, Topic, Text string
	Synonyms                  []string
	Related                   []TermLink
	Figure                    *FigureLink // nil if no figure here shows the term
	Lesson                    *Lesson     // nil if no lesson here teaches it
}

// Path returns the URL path of the entry on the glossary page.
func (d Definition) Path() string { return glossary.PagePath + "#" + d.Anchor }

// A TermLink refers to another glossary entry.
type TermLink struct{ Term, Anchor string }

// A FigureLink refers to the figure that shows a term. Either Run and Protocol are set, or Lesson.
type FigureLink struct {
	Path     string
	Run      *Scenario
	Protocol *Protocol
	Lesson   *Lesson // the lesson that contains the figure
}

// Definitions returns the glossary in alphabetical order. It omits links to lessons that are not on path, and to scenarios that
// are not in c.
func Definitions(path []Lesson, c *Catalog) []Definition {
	var all []Definition
	for _, t := range glossary.Builtin().Terms() {
		all = append(all, define(t, path, c))
	}
	return all
}

func define(t *glossary.Term, path []Lesson, c *Catalog) Definition {
	d := Definition{Term: t.Name, Anchor: t.Anchor, Topic: t.Topic, Text: t.Definition, Synonyms: slices.Clone(t.Synonyms), Lesson: lessonByID(path, t.Lesson)}
	for _, r := range t.Related {
		d.Related = append(d.Related, TermLink{r.Name, r.Anchor})
	}
	if l := lessonByID(path, t.Figure.Lesson); l != nil {
		d.Figure = &FigureLink{Path: t.Figure.Path(), Lesson: l}
	} else if run, ok := c.Scenario(t.Figure.Name); ok {
		if protocol, _ := c.Protocol(run.Protocol); !protocol.custom() {
			d.Figure = &FigureLink{Path: t.Figure.Path(), Run: &run, Protocol: &protocol}
		}
	}
	return d
}

// lessonByID returns the built-in lesson with that ID, or nil.
func lessonByID(path []Lesson, id string) *Lesson {
	if i := slices.IndexFunc(path, func(l Lesson) bool { return l.ID == id && !l.Custom }); i >= 0 && id != "" {
		return &path[i]
	}
	return nil
}
