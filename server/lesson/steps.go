package lesson

import (
	"slices"

	"github.com/yuin/goldmark/v2/ast"
)

// SideBySide reports whether the lesson's figures stay beside its text. A lesson opts in by giving any figure counters.
func (l *Lesson) SideBySide() bool {
	return slices.ContainsFunc(l.Figures(), func(f *Figure) bool { return f.Counters != nil })
}

// Framed reports whether the figure is drawn in a frame of fixed height, which the page can pin.
func (f *Figure) Framed() bool { return f.sideBySide }

// markSteps gives the attribute data-step to a paragraph, or to the items of a list, whose first link to a moment is to
// the latest figure.
func (p *parser) markSteps(n ast.Node) {
	if _, isList := n.(*ast.List); isList {
		for item := n.FirstChild(); item != nil; item = item.NextSibling() {
			p.markSteps(item)
		}
		return
	}
	f, known := p.lesson.figures[p.firstLinkedFigure(n)]
	if known && f.Number == len(p.lesson.figures) {
		setAttribute(n, "data-step", "")
	}
}

// firstLinkedFigure returns the figure that the first link to a moment in n names, or "".
func (p *parser) firstLinkedFigure(n ast.Node) string {
	if link, ok := n.(*ast.Link); ok {
		if at := moment.FindStringSubmatch(link.Destination.Str(p.source)); at != nil {
			return at[1]
		}
	}
	for child := n.FirstChild(); child != nil; child = child.NextSibling() {
		if name := p.firstLinkedFigure(child); name != "" {
			return name
		}
	}
	return ""
}

// A linkedView is the title of a link to a moment, which names the part of the figure to bring to the front.
type linkedView struct {
	figure string
	view   Text
}

// applyLayout tells the figures of a lesson that has opted in, and checks the views that its links name. It needs all blocks.
func (p *parser) applyLayout() {
	if !p.lesson.SideBySide() {
		return
	}
	for _, f := range p.lesson.figures {
		f.sideBySide = true
	}
	for _, link := range p.linkedViews {
		f, known := p.lesson.figures[link.figure]
		if !known {
			continue // reported with the link
		}
		views := f.View
		if len(views) == 0 {
			views = []Text{{Source: "cluster"}, {Source: "spacetime"}}
		}
		if !slices.ContainsFunc(views, func(v Text) bool { return v.Source == link.view.Source }) {
			p.problem(link.view.Line, "link title: expected a view of figure %s (%s), not %q", f.Name, words(views), link.view)
		}
	}
}
