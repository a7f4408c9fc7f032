package exampletest

import (
	"fmt"
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
)

var templates = os.DirFS("testdata/module")

var directive = regexp.MustCompile(`(?m)^\t*//manual:(insert|quote|copy) (\S+) ?(.*)\n`)

// An expansion is the module's files with the manual's code in them.
type expansion struct {
	manual   manual
	files    map[string]string
	used     map[block]bool
	problems []string
}

func expand(t *testing.T, m manual, templates fs.FS) *expansion {
	t.Helper()
	e := &expansion{manual: m, files: map[string]string{}, used: map[block]bool{}}
	err := fs.WalkDir(templates, ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			e.add(t, strings.TrimSuffix(name, ".txt"), read(t, templates, name))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range m {
		if b.isGo && !e.used[b] {
			e.problemf("%s has an example that testdata/module neither inserts nor quotes:\n%s", b.page, b.code)
		}
	}
	return e
}

func (e *expansion) problemf(format string, args ...any) {
	e.problems = append(e.problems, fmt.Sprintf(format, args...))
}

func (e *expansion) add(t *testing.T, name, template string) {
	var quoted []block
	e.files[name] = directive.ReplaceAllStringFunc(template, func(line string) string {
		words := directive.FindStringSubmatch(line)
		verb, page, start := words[1], words[2], words[3]
		if verb == "copy" {
			return read(t, repository, page)
		}
		b, ok := e.manual.find(page, start)
		if !ok {
			e.problemf("%s: %s has no code that begins with %q", name, page, start)
		}
		e.used[b] = true
		if verb == "quote" {
			quoted = append(quoted, b)
			return ""
		}
		return b.code
	})
	for _, b := range quoted {
		for paragraph := range strings.SplitSeq(b.code, "\n\n") {
			pattern := strings.ReplaceAll(regexp.QuoteMeta(tokens(paragraph)), `\.\.\.`, ".*")
			if !regexp.MustCompile("(?s)" + pattern).MatchString(tokens(e.files[name])) {
				e.problemf("%s lacks this code of %s:\n%s", name, b.page, paragraph)
			}
		}
	}
}

// tokens returns Go code without its comments and line breaks, and with a space around each token.
func tokens(code string) string {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(code)), []byte(code), nil, 0)
	text := " "
	for {
		_, kind, literal := s.Scan()
		switch {
		case kind == token.EOF:
			return text
		case kind.IsLiteral():
			text += literal + " "
		case literal != "\n":
			text += kind.String() + " "
		}
	}
}

func TestTheModuleHasEveryGoExample(t *testing.T) {
	for _, problem := range expand(t, readManual(t), templates).problems {
		t.Error(problem)
	}
}

func TestAnExampleThatTheModuleLacksIsReported(t *testing.T) {
	module := fstest.MapFS{"a.go.txt": {Data: []byte("//manual:insert a.md f(\n//manual:quote a.md g(\ng(1,\n2) // two\n")}}
	const inserted, quoted = "```go\nf()\n```\n", "```go\ng(1, ...)\n```\n"
	for page, want := range map[string]string{
		inserted + quoted + "```sh\nls\n```\n":           "",
		inserted + quoted + "1. Or:\n   ```go\n   h()\n": "neither inserts nor quotes:\nh()",
		inserted + quoted + "```go\nf(2)\n```\n":         "neither inserts nor quotes:\nf(2)",
		inserted + "```go\ng(3, ...)\n```\n":             "a.go lacks this code of a.md:\ng(3",
		inserted + "```go\ng(1, 2)\n\nh()\n```\n":        "a.go lacks this code of a.md:\nh()",
		quoted: `a.md has no code that begins with "f("`,
	} {
		got := strings.Join(expand(t, markdownBlocks("a.md", page), module).problems, "\n")
		if !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("got %q, want %q, for:\n%s", got, want, page)
		}
	}
}
