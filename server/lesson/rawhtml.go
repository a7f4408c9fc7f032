package lesson

import (
	"html"
	"io"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/renderer"
)

var (
	htmlComment = regexp.MustCompile(`(?s)<!--.*?-->`)
	lineBreak   = regexp.MustCompile(`^<br ?/?>$`)
	// evidentHTML tells markup from prose such as List<T>.
	evidentHTML = regexp.MustCompile(`</[A-Za-z]|<[A-Za-z][^<>]*=|<(?:script|style|pre|textarea|div|hr)\b`)
	autoLinked  = regexp.MustCompile(`(?i)^(https?|ftps?|mailto|tel|ssh|git|ircs?):`)
)

// notHTML returns what Markdown takes for HTML as escaped text, without comments. Real markup is a problem.
func (p *parser) notHTML(line int, text string) string {
	text = strings.TrimSpace(htmlComment.ReplaceAllString(text, ""))
	switch {
	case text == "":
		return ""
	case p.lesson.Custom && lineBreak.MatchString(text):
		return "<br>"
	case !p.lesson.Custom || evidentHTML.MatchString(text):
		p.problem(line, "HTML is not allowed; use Markdown, or put it in `backticks` to show it as code")
		return ""
	}
	return html.EscapeString(text)
}

// htmlBlock returns a paragraph with the block's text, or "" if it has none.
func (p *parser) htmlBlock(n *ast.HTMLBlock) string {
	text := p.notHTML(p.lineOf(n), n.Value.Str(p.source))
	if text == "" {
		return ""
	}
	return `<p class="ql-prose">` + text + "</p>"
}

func (m marks) raw(w io.Writer, source []byte, n ast.Node, entering bool, _ renderer.Context) (_ ast.WalkStatus, err error) {
	if block, ok := n.(*ast.HTMLBlock); ok && entering {
		_, err = io.WriteString(w, m.p.htmlBlock(block))
	} else if entering {
		_, err = io.WriteString(w, m.p.notHTML(m.p.lineOfInline(n), n.(*ast.RawHTML).Value.Str(source)))
	}
	return ast.WalkSkipChildren, err
}

// autoLink renders <https://example.org>. With an unknown scheme, as in vector<std::string>, it stays text.
func (m marks) autoLink(w io.Writer, source []byte, n ast.Node, entering bool, _ renderer.Context) (ast.WalkStatus, error) {
	if !entering {
		return ast.WalkContinue, nil
	}
	link := n.(*ast.AutoLink)
	to, label := link.Destination.Str(source), html.EscapeString(link.Label.Str(source))
	out := "&lt;" + label + "&gt;"
	if autoLinked.MatchString(to) {
		out = `<a href="` + html.EscapeString(to) + `">` + label + "</a>"
	}
	_, err := io.WriteString(w, out)
	return ast.WalkContinue, err
}
