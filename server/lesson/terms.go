package lesson

import (
	"html"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/renderer"

	"quorumlab/server/internal/content/glossary"
)

// termScheme begins the destination of a link to a glossary entry: [quorums](term:), [majority](term:quorum).
const termScheme = "term:"

// A Term is a glossary entry that a lesson links to.
type Term struct {
	Name, Path, Definition string
	Bold                   bool // the lesson introduces it
}

// LinkTag returns the opening tag of a link to the term, which the page's script turns into a definition shown in place.
func (t Term) LinkTag() string {
	return `<a class="ql-term" href="` + t.Path + `" data-definition="` + html.EscapeString(t.Definition) + `">`
}

// textOf returns the text below an inline node, without markup.
func textOf(n ast.Node, source []byte) string {
	var b strings.Builder
	for c := n.FirstChild(); c != nil; c = c.NextSibling() {
		switch c := c.(type) {
		case *ast.Text:
			b.WriteString(c.Value.Value(source))
			if c.SoftLineBreak() || c.HardLineBreak() {
				b.WriteByte(' ')
			}
		case *ast.CodeSpan:
			b.WriteString(c.Value.Value(source))
		default:
			b.WriteString(textOf(c, source))
		}
	}
	return b.String()
}

// term looks a name up in the glossary, and notes that the lesson uses it.
func (p *parser) term(name string, bold bool) (Term, bool) {
	entry, ok := glossary.Builtin().Lookup(name)
	if !ok {
		return Term{}, false
	}
	t, terms := Term{Name: entry.Name, Path: entry.Path(), Definition: entry.Definition, Bold: bold}, &p.lesson.Terms
	if i := slices.IndexFunc(*terms, func(seen Term) bool { return seen.Path == t.Path }); i < 0 {
		*terms = append(*terms, t)
	} else if bold {
		(*terms)[i].Bold = true
	}
	return t, true
}

// termLink returns the opening tag for a link whose destination is termScheme followed by name. An empty name means the link's text.
func (p *parser) termLink(link ast.Node, name string) string {
	if name == "" {
		name = textOf(link, p.source)
	}
	t, ok := p.term(name, isBold(link.FirstChild()) || isBold(link.Parent()))
	if !ok {
		p.problem(p.lineOfInline(link), "%q is not in the glossary; name an entry, as in [majority](term:quorum), or remove the link", strings.TrimSpace(name))
		return "<a>"
	}
	return t.LinkTag()
}

// spacedTermLink is what an author meant as a link to the glossary. CommonMark ends a destination at a space, and shows it as text.
var spacedTermLink = regexp.MustCompile(`\]\(term:[^)\s]*\s[^)]*\)`)

func (p *parser) checkTermLinks() {
	for _, at := range spacedTermLink.FindAllIndex(p.source, -1) {
		p.problem(p.lineAt(at[0]), "%s: write the entry's name with hyphens instead of spaces", p.source[at[0]+1:at[1]])
	}
}

func isBold(n ast.Node) bool {
	_, ok := n.(*ast.Strong)
	return ok
}

// isLinkable reports whether a link around an inline node would be valid, and would not get in the way of a control or a heading.
func (p *parser) isLinkable(n ast.Node) bool {
	for c := n.FirstChild(); c != nil; c = c.NextSibling() {
		if c.Kind() != ast.KindText {
			return false
		}
	}
	for above := n.Parent(); above != nil; above = above.Parent() {
		if above.Kind() == ast.KindLink || above.Kind() == ast.KindHeading {
			return false
		}
	}
	return !p.inText
}

// strong renders bold. In English prose, a bold term that the glossary has becomes a link to it.
func (m marks) strong(w io.Writer, source []byte, n ast.Node, entering bool, _ renderer.Context) (ast.WalkStatus, error) {
	open, shut := "<strong>", "</strong>"
	if m.p.lesson.Language == English && m.p.isLinkable(n) {
		if t, ok := m.p.term(textOf(n, source), true); ok {
			open, shut = t.LinkTag()+open, shut+"</a>"
		}
	}
	if !entering {
		open = shut
	}
	_, err := io.WriteString(w, open)
	return ast.WalkContinue, err
}
