package manual

import (
	"cmp"
	"errors"
	"fmt"
	"image/png"
	"io/fs"
	"net/url"
	"path"
	"strconv"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	east "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/text"

	"quorumlab/server/lesson"
)

// newMarkdown returns CommonMark with tables and curly quotes. Dashes, dots and angle brackets stay as typed, as in --flag.
func newMarkdown() goldmark.Markdown {
	return goldmark.New(goldmark.WithExtensions(
		extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute)),
		extension.NewTypographer(extension.WithTypographicSubstitutions(map[extension.TypographicPunctuation][]byte{
			extension.EnDash: nil, extension.EmDash: nil, extension.Ellipsis: nil,
			extension.LeftAngleQuote: nil, extension.RightAngleQuote: nil,
		})),
	))
}

// A document is a Markdown file whose syntax tree is being adapted to the site.
type document struct {
	files  fs.FS
	name   string
	source []byte
}

// render makes a page of Markdown that starts with its title.
func render(files fs.FS, name string, source []byte) (Page, error) {
	markdown, d := newMarkdown(), document{files, name, source}
	root := markdown.Parser().Parse(text.NewReader(source))
	title, ok := root.FirstChild().(*ast.Heading)
	if !ok {
		return Page{}, errors.New("missing title: start the file with a heading")
	}
	for _, n := range descendants(root) {
		d.keepAsText(n)
	}
	sections := d.outline(root, title.Level)
	root.RemoveChild(root, title)
	for _, n := range descendants(root) {
		if err := d.adapt(n); err != nil {
			return Page{}, err
		}
	}
	var html strings.Builder
	err := markdown.Renderer().Render(&html, source, root)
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
		if typed := n.Segments.Value(d.source); !strings.HasPrefix(string(typed), "<!--") {
			n.Parent().InsertBefore(n.Parent(), n, literal(string(typed)))
		}
		n.Parent().RemoveChild(n.Parent(), n)
	case *ast.HTMLBlock:
		if n.HTMLBlockType != ast.HTMLBlockType2 { // a comment
			if n.HasClosure() {
				n.Lines().Append(n.ClosureLine)
			}
			paragraph := ast.NewParagraph()
			paragraph.AppendChild(paragraph, literal(string(n.Lines().Value(d.source))))
			n.Parent().InsertBefore(n.Parent(), n, paragraph)
		}
		n.Parent().RemoveChild(n.Parent(), n)
	case *ast.AutoLink:
		if label := string(n.Label(d.source)); !strings.Contains(label, "://") {
			n.Parent().ReplaceChild(n.Parent(), n, literal("<"+label+">"))
		}
	}
}

func (d document) adapt(n ast.Node) error {
	switch n := n.(type) {
	case *ast.Link:
		return d.link(n)
	case *ast.Image:
		return d.picture(n)
	case *ast.FencedCodeBlock:
		d.highlight(n, string(n.Language(d.source)))
	case *ast.CodeBlock:
		d.highlight(n, "text")
	case *east.Table:
		d.table(n)
	}
	return nil
}

// link points a relative link at the site, or replaces it with its label.
func (d document) link(n *ast.Link) error {
	to, err := url.Parse(string(n.Destination))
	if err != nil || to.IsAbs() || to.Path == "" || path.IsAbs(to.Path) {
		return err
	}
	if to.Path = urlPath(d.resolve(to.Path)); to.Path != "" {
		n.Destination = []byte(to.String())
		return nil
	}
	for n.HasChildren() {
		n.Parent().InsertBefore(n.Parent(), n, n.FirstChild())
	}
	n.Parent().RemoveChild(n.Parent(), n)
	return nil
}

// resolve returns the file that a relative link names.
func (d document) resolve(relative string) string { return path.Join(path.Dir(d.name), relative) }

// picture gives an image its URL, and its size so that the text below it does not move when it loads.
func (d document) picture(n *ast.Image) error {
	name := d.resolve(string(n.Destination))
	file, err := d.files.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()
	size, err := png.DecodeConfig(file)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	n.Destination = []byte(urlPath(name))
	n.SetAttributeString("width", strconv.Itoa(size.Width))
	n.SetAttributeString("height", strconv.Itoa(size.Height))
	return nil
}

// highlight replaces a code block with its HTML. As in a lesson, a block without a language is a scenario.
func (d document) highlight(n ast.Node, language string) {
	code, _ := lesson.Highlight(cmp.Or(language, "scenario"), string(n.Lines().Value(d.source))) // or else it is plain text
	n.Parent().ReplaceChild(n.Parent(), n, markup(`<pre class="ql-code" tabindex="0">`+code+"</pre>\n"))
}

// table labels the cells of a wide table with their columns' headings, for a phone, which shows a row's cells one below the other.
func (d document) table(n *east.Table) {
	n.SetAttributeString("class", "ql-t")
	if len(n.Alignments) <= 2 {
		return
	}
	header := n.FirstChild()
	for row := header.NextSibling(); row != nil; row = row.NextSibling() {
		for cell, heading := row.FirstChild(), header.FirstChild(); cell != nil; {
			cell.SetAttributeString("data-label", d.plain(heading))
			cell, heading = cell.NextSibling(), heading.NextSibling()
		}
	}
}

// literal returns a node that is shown as typed.
func literal(text string) ast.Node {
	n := ast.NewString([]byte(text))
	n.SetRaw(true)
	return n
}

// markup returns a node that is written to the page unescaped.
func markup(html string) ast.Node {
	n := ast.NewString([]byte(html))
	n.SetCode(true)
	return n
}
