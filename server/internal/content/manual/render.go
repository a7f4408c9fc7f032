package manual

import (
	"cmp"
	"errors"
	"fmt"
	"image/png"
	"io"
	"io/fs"
	"net/url"
	"path"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	east "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer"
	gmhtml "github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"

	"quorumlab/server/lesson"
)

// newParser returns CommonMark with tables and curly quotes. Dashes, dots and angle brackets stay as typed, as in --flag.
func newParser() parser.Parser {
	return parser.New(parser.WithExtensions(
		extension.NewTableParser(),
		extension.NewTypographerParser(extension.WithTypographicSubstitutions(extension.TypographicSubstitutions{
			extension.EnDash: "", extension.EmDash: "", extension.Ellipsis: "",
			extension.LeftAngleQuote: "", extension.RightAngleQuote: "",
		})),
	))
}

// newRenderer returns a renderer that writes [markup] unescaped. Unlike with goldmark's unsafe option, javascript: links stay blocked.
func newRenderer() gmhtml.Renderer {
	return gmhtml.New(
		gmhtml.WithExtensions(extension.NewTableHTMLRenderer(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))),
		gmhtml.WithNodeRenderer(ast.KindRawHTML, gmhtml.NodeRendererFunc(writeMarkup)),
	)
}

// A document is a Markdown file whose syntax tree is being adapted to the site.
type document struct {
	files  fs.FS
	name   string
	source []byte
}

// render makes a page of Markdown that starts with its title.
func render(files fs.FS, name string, source []byte) (Page, error) {
	d := document{files, name, source}
	root := newParser().Parse(source)
	title, ok := root.FirstChild().(*ast.Heading)
	if !ok {
		return Page{}, errors.New("missing title: start the file with a heading")
	}
	for _, n := range descendants(root) {
		d.keepAsText(n)
	}
	sections := d.outline(root, title.Level)
	root.RemoveChild(title)
	for _, n := range descendants(root) {
		if err := d.adapt(n); err != nil {
			return Page{}, err
		}
	}
	var html strings.Builder
	err := newRenderer().Render(&html, source, root)
	return Page{Path: urlPath(name), Top: sections[0], Sections: sections[1:], HTML: html.String()}, err
}

// descendants lists the nodes below n in document order. Unlike during a walk, the caller may replace them.
func descendants(n ast.Node) (all []ast.Node) {
	for child := n.FirstChild(); child != nil; child = child.NextSibling() {
		all = append(append(all, child), descendants(child)...)
	}
	return all
}

// keepAsText turns what Markdown takes for HTML or for an unusual URL, such as <name> or <host:port>, into text. It drops comments.
func (d document) keepAsText(n ast.Node) {
	switch n := n.(type) {
	case *ast.RawHTML:
		if typed := n.Value.Str(d.source); !strings.HasPrefix(typed, "<!--") {
			n.Parent().InsertBefore(n, literal(typed))
		}
		n.Parent().RemoveChild(n)
	case *ast.HTMLBlock:
		if n.HTMLBlockKind != ast.HTMLBlockKind2 { // a comment
			n.Parent().InsertBefore(n, ast.N(ast.NewParagraph(), literal(n.Value.Str(d.source))))
		}
		n.Parent().RemoveChild(n)
	case *ast.AutoLink:
		if label := n.Label.Str(d.source); !strings.Contains(label, "://") {
			n.Parent().ReplaceChild(n, literal("<"+label+">"))
		}
	}
}

func (d document) adapt(n ast.Node) error {
	switch n := n.(type) {
	case *ast.Link:
		return d.link(n)
	case *ast.Image:
		return d.picture(n)
	case *ast.CodeBlock:
		d.highlight(n)
	case *east.Table:
		d.table(n)
	}
	return nil
}

// link points a relative link at the site, or replaces it with its label.
func (d document) link(n *ast.Link) error {
	to, err := url.Parse(n.Destination.Value(d.source))
	if err != nil || to.IsAbs() || to.Path == "" || path.IsAbs(to.Path) {
		return err
	}
	if to.Path = urlPath(d.resolve(to.Path)); to.Path != "" {
		n.Destination = text.NewSingleLineValue(to.String(), text.IdentityDecoder)
		return nil
	}
	for n.HasChildren() {
		n.Parent().InsertBefore(n, n.FirstChild())
	}
	n.Parent().RemoveChild(n)
	return nil
}

// resolve returns the file that a relative link names.
func (d document) resolve(relative string) string { return path.Join(path.Dir(d.name), relative) }

// picture gives an image its URL, and its size so that the text below it does not move when it loads.
func (d document) picture(n *ast.Image) error {
	name := d.resolve(n.Destination.Value(d.source))
	file, err := d.files.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()
	size, err := png.DecodeConfig(file)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	n.Destination = text.NewSingleLineValue(urlPath(name), text.IdentityDecoder)
	alt := d.plain(n) // the renderer would leave out code spans
	n.RemoveChildren()
	n.AppendChild(literal(alt))
	setAttribute(n, "width", strconv.Itoa(size.Width))
	setAttribute(n, "height", strconv.Itoa(size.Height))
	return nil
}

// highlight replaces a code block with its HTML. As in a lesson, a block without a language is a scenario.
func (d document) highlight(n *ast.CodeBlock) {
	language := "text"
	if n.CodeBlockKind == ast.CodeBlockKindFenced {
		language, _ = n.Language(d.source)
	}
	code, _ := lesson.Highlight(cmp.Or(language, "scenario"), n.Value.Str(d.source)) // or else it is plain text
	n.Parent().ReplaceChild(n, markup(`<pre class="ql-code" tabindex="0">`+code+"</pre>\n"))
}

// table labels the cells of a wide table with their columns' headings, for a phone, which shows a row's cells one below the other.
func (d document) table(n *east.Table) {
	setAttribute(n, "class", "ql-t")
	header := n.FirstChild()
	body := header.NextSibling()
	if header.ChildCount() <= 2 || body == nil {
		return
	}
	for row := body.FirstChild(); row != nil; row = row.NextSibling() {
		for cell, heading := row.FirstChild(), header.FirstChild(); cell != nil; {
			setAttribute(cell, "data-label", d.plain(heading))
			cell, heading = cell.NextSibling(), heading.NextSibling()
		}
	}
}

func setAttribute(n ast.Node, name, value string) {
	n.SetAttribute(name, text.NewMultiLineValue(value, text.IdentityDecoder))
}

// literal returns a node that is shown as typed.
func literal(typed string) ast.Node {
	return ast.NewText(text.NewSingleLineValue(typed, text.IdentityDecoder))
}

// markup returns a node that is written to the page unescaped. After keepAsText, a document has no other raw HTML.
func markup(html string) ast.Node {
	return ast.NewRawHTML(text.NewMultiLineValue(html, text.IdentityDecoder))
}

func writeMarkup(w io.Writer, source []byte, n ast.Node, entering bool, _ renderer.Context) (_ ast.WalkStatus, err error) {
	if entering {
		_, err = n.(*ast.RawHTML).Value.WriteTo(w, source)
	}
	return ast.WalkContinue, err
}
