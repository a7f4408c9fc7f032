package lesson

import (
	"io"

	"github.com/yuin/goldmark/v2/ast"
	east "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/renderer"
)

// takeFootnotes moves footnote definitions from doc to a separate document, so that they don't count as blocks of the lesson.
// Of two with the same label, the first counts. The result also has a copy of each reference, because the renderer lists only
// the footnotes that their document refers to.
func takeFootnotes(doc ast.Node, source []byte) ast.Node {
	footnotes, defined := ast.NewDocument(), map[string]bool{}
	var take func(parent ast.Node)
	take = func(parent ast.Node) {
		for n, next := parent.FirstChild(), ast.Node(nil); n != nil; n = next {
			next = n.NextSibling()
			take(n)
			switch n := n.(type) {
			case *east.FootnoteReference:
				if !inFootnote(n) {
					reference := east.NewFootnoteReference(n.Label)
					reference.Index, reference.RefIndex = n.Index, n.RefIndex
					footnotes.AppendChild(reference)
				}
			case *east.FootnoteDefinition:
				parent.RemoveChild(n)
				if label := n.Label.Str(source); !defined[label] {
					defined[label] = true
					footnotes.AppendChild(n)
				}
			}
		}
	}
	take(doc)
	return footnotes
}

func inFootnote(n ast.Node) bool {
	return n != nil && (n.Kind() == east.KindFootnoteDefinition || inFootnote(n.Parent()))
}

// footnotesOnly renders a document as nothing, which leaves the list that the footnote extension adds to it.
func footnotesOnly(io.Writer, []byte, ast.Node, bool, renderer.Context) (ast.WalkStatus, error) {
	return ast.WalkSkipChildren, nil
}
