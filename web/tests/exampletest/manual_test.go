package exampletest

import (
	"go/doc/comment"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"strings"
	"testing"

	"github.com/yuin/goldmark/v2/ast"
	gmparser "github.com/yuin/goldmark/v2/parser"
)

const rootDir = "../../.."

var repository = os.DirFS(rootDir)

// A block is one code block of a page.
type block struct {
	page, code string
	isGo       bool
}

// A manual is the code blocks of the users' pages, in order.
type manual []block

func readManual(t *testing.T) (m manual) {
	t.Helper()
	pages, err := fs.Glob(repository, "web/docs/users/*.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, page := range append(pages, "README.md") {
		m = append(m, markdownBlocks(path.Base(page), read(t, repository, page))...)
	}
	for _, file := range []string{"server/cli/doc.go", "server/site/site.go"} {
		m = append(m, commentBlocks(t, file)...)
	}
	return m
}

func read(t *testing.T, files fs.FS, name string) string {
	t.Helper()
	content, err := fs.ReadFile(files, name)
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(content), "\r\n", "\n")
}

func markdownBlocks(page, markdown string) (blocks []block) {
	source := []byte(markdown)
	ast.Walk(gmparser.New().Parse(source), func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if fenced, ok := n.(*ast.CodeBlock); ok && entering && fenced.CodeBlockKind == ast.CodeBlockKindFenced {
			language, _ := fenced.Language(source)
			language = strings.ToLower(language)
			blocks = append(blocks, block{page, fenced.Value.Str(source), language == "go" || language == "golang"})
		}
		return ast.WalkContinue, nil
	})
	return blocks
}

// commentBlocks returns the code in a file's package comment. It has no language, so a block counts as Go if it declares a function.
func commentBlocks(t *testing.T, file string) (blocks []block) {
	t.Helper()
	parsed, err := parser.ParseFile(token.NewFileSet(), file, read(t, repository, file), parser.PackageClauseOnly|parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	for _, part := range new(comment.Parser).Parse(parsed.Doc.Text()).Content {
		if code, ok := part.(*comment.Code); ok {
			blocks = append(blocks, block{file, code.Text, strings.Contains(code.Text, "func ")})
		}
	}
	return blocks
}

// find returns the first block of a page that begins with start.
func (m manual) find(page, start string) (block, bool) {
	for _, b := range m {
		if b.page == page && strings.HasPrefix(b.code, start) {
			return b, true
		}
	}
	return block{}, false
}

func (m manual) code(t *testing.T, page, start string) string {
	t.Helper()
	b, ok := m.find(page, start)
	if !ok {
		t.Fatalf("%s has no code that begins with %q", page, start)
	}
	return b.code
}
