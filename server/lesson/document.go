package lesson

import (
	"fmt"
	"io/fs"
	"path"
	"strings"
)

// ReadDocument parses Markdown that has front matter but no figures or other lesson blocks, such as the task of a lab. It is as
// lenient as a custom lesson, so every key of head is optional. The result has only headings, prose and notes: see [HTML].
func ReadDocument(files fs.FS, file string, head any) (*Lesson, Problems) {
	l := newDocument(path.Dir(file), file)
	return l, read(files, l, func(p *parser, text string) { p.decode(p.headLine, text, head) })
}

func newDocument(id, file string) *Lesson {
	return &Lesson{ID: id, Language: English, File: file, Custom: true, document: true}
}

// HTML joins the headings, prose and notes among blocks.
func HTML(blocks []Block) string {
	var b strings.Builder
	for _, block := range blocks {
		switch block := block.(type) {
		case *Heading:
			fmt.Fprintf(&b, "<h%d id=\"%s\">%s</h%[1]d>\n", block.Level, block.ID, block.Text.HTML)
		case *Prose:
			b.WriteString(block.HTML + "\n")
		case *Note:
			b.WriteString("<blockquote>" + block.HTML + "</blockquote>\n")
		}
	}
	return b.String()
}
