package lesson

import (
	"strings"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"
	"golang.org/x/text/unicode/norm"
)

// slug returns the letters and digits of a text, in any script, as lowercase words joined by hyphens.
func slug(text string) string {
	return strings.Join(strings.FieldsFunc(norm.NFC.String(strings.ToLower(text)), func(r rune) bool {
		return !unicode.In(r, unicode.L, unicode.M, unicode.Nd)
	}), "-")
}

// outline takes a custom lesson's title from its first heading if necessary, and notes the headings that links can name.
func (p *parser) outline(doc ast.Node) {
	title := &p.lesson.Head.Title
	p.slugs = map[string]bool{}
	for n, next := doc.FirstChild(), ast.Node(nil); n != nil; n = next {
		next = n.NextSibling()
		h, ok := n.(*ast.Heading)
		if !ok {
			continue
		}
		text := strings.TrimSpace(p.raw(h))
		if p.lesson.document && h.Level == 1 && n.PreviousSibling() == nil || !p.lesson.document && (title.Source == "" || h.Level == 1 && text == title.Source) {
			*title = Text{Plain(text), p.lineOf(h), p.inside(h)}
			doc.RemoveChild(h)
			continue
		}
		p.slugs[slug(text)] = true
		if h.Level == 1 {
			p.demote = 1 // the page's only h1 is the title
		}
	}
}

// headingID returns a heading's ID. If that is not ASCII, alias is an element that keeps the ASCII anchor working.
func (p *parser) headingID(text string) (id, alias string) {
	ascii := p.id(text)
	id = "s-" + slug(text)
	if !strings.ContainsFunc(id, func(r rune) bool { return r > unicode.MaxASCII }) {
		return ascii, ""
	}
	for p.ids[id] {
		id += "-again"
	}
	p.ids[id] = true
	return id, `<span id="` + ascii + `"></span>`
}
