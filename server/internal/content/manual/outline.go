package manual

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"
)

// outline divides a document at its headings. It gives each heading its anchors, and shifts the levels so that the title's is 1.
func (d document) outline(root ast.Node, titleLevel int) (sections []Section) {
	seen := map[string]int{}
	for n := root.FirstChild(); n != nil; n = n.NextSibling() {
		text := d.plain(n)
		if heading, ok := n.(*ast.Heading); ok {
			id := anchor(text)
			if seen[id]++; seen[id] > 1 {
				id += "-" + strconv.Itoa(seen[id]-1)
			}
			heading.Level -= titleLevel - 1
			setAttribute(heading, "id", id)
			if hasAlias(urlPath(d.name)) {
				heading.InsertBefore(heading.FirstChild(), markup(`<span id="`+aliasAnchor(text)+`"></span>`))
			}
			sections = append(sections, Section{ID: id, Level: heading.Level, Title: text})
			continue
		}
		s := &sections[len(sections)-1]
		s.Text += text + "\n"
		if s.Summary == "" && (n.Kind() == ast.KindParagraph || n.Kind() == ast.KindList) {
			s.Summary = firstSentence(text)
		}
	}
	return sections
}

// anchor returns GitHub's anchor for a heading: lowercase, without punctuation, and with a hyphen for each space.
func anchor(heading string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == '-', r == '_', unicode.In(r, unicode.L, unicode.M, unicode.N):
			return unicode.ToLower(r)
		}
		return -1
	}, heading)
}

var sentenceEnd = regexp.MustCompile(`[.?!]\s`)

func firstSentence(paragraph string) string {
	if end := sentenceEnd.FindStringIndex(paragraph); end != nil {
		return paragraph[:end[0]+1]
	}
	return strings.TrimSuffix(paragraph, ":")
}

// plain returns the text of a node on one line, without markup.
func (d document) plain(n ast.Node) string {
	var b strings.Builder
	for _, n := range append([]ast.Node{n}, descendants(n)...) {
		if _, ok := n.(ast.BlockNode); ok {
			b.WriteByte(' ')
		}
		switch n := n.(type) {
		case *ast.CodeBlock:
			b.WriteString(n.Value.Str(d.source))
		case *ast.CodeSpan:
			b.WriteString(n.Value.Value(d.source))
		case *ast.AutoLink:
			b.WriteString(n.Label.Value(d.source))
		case *ast.Text:
			b.WriteString(n.Value.Value(d.source))
			if n.SoftLineBreak() || n.HardLineBreak() {
				b.WriteByte(' ')
			}
		}
	}
	return strings.Join(strings.Fields(b.String()), " ")
}
