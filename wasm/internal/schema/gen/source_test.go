package main

import (
	"go/token"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// withPackage returns a model whose repository has only this file. An apostrophe in it stands for a backquote.
func withPackage(t *testing.T, text string) *model {
	t.Helper()
	m := &model{root: t.TempDir(), fset: token.NewFileSet()}
	if err := os.WriteFile(filepath.Join(m.root, "p.go"), []byte(strings.ReplaceAll(text, "'", "`")), 0o644); err != nil {
		t.Fatal(err)
	}
	return m
}

// outcome returns the generated text, or else the error's.
func outcome(text []byte, err error) string {
	if err != nil {
		return err.Error()
	}
	return string(text)
}

func TestASharedValueBecomesALiteralOrIsRefused(t *testing.T) {
	for declaration, want := range map[string]string{
		`const x, y = y / 2, 1 << 10`:                     "const x = 512;",
		`const x = 'a"\'`:                                 `const x = "a\"\\";`,
		`const a = "a"; var x = []string{a, "b"}`:         `const x = ["a", "b"];`,
		`var x = regexp.MustCompile('(?i)^/a\/(?:b)\\/')`: `const x = /^\/a\/(?:b)\\\//i;`,
		`var x = regexp.MustCompile('\pL')`:               `JavaScript reads \p differently`,
		`var x = regexp.MustCompile('[[:alpha:]]')`:       "JavaScript reads [:alpha:] differently",
		`var x = regexp.MustCompile('a(?i)b')`:            "JavaScript reads (?i differently",
		`var y = "a"; var x = regexp.MustCompile(y)`:      "x: expected a string or integer constant",
		`const x = time.Second`:                           "x: expected a string or integer constant",
		`var x = 1`:                                       "x: expected a constant",
		`const y = 1`:                                     "x: expected a constant",
	} {
		m := withPackage(t, `package p; import ("regexp"; "time"); `+declaration)
		if got := outcome(constantsTypeScript(m, []shared{{name: "x", folder: ".", goName: "x"}})); !strings.Contains(got, want) {
			t.Errorf("%s: want %s, got %s", declaration, want, got)
		}
	}
}

func TestMessageTypes(t *testing.T) {
	generated := func(verb, fields string) string {
		return outcome(messagesTypeScript(withPackage(t, "// Package p has these requests:\n//\n//\tVERB gets\n//\t"+verb+` [R]
			package p
			type (Store struct{}; Request struct{}; Inner struct{}; R struct{`+fields+`})
			func (Store) HandIn(any, Request) (R, error)`), ".", ".", ""))
	}
	for fields, want := range map[string]string{
		`X float64 'json:"x"'`:                   "readonly x: number;",
		`X [][]int 'json:"x,omitempty"'`:         "readonly x?: readonly (readonly number[])[];",
		`X map[int]Inner 'json:"x"'`:             "readonly x: Readonly<Record<string, Inner>>;",
		`X Inner 'json:"x,omitzero"'`:            "readonly x?: Inner;",
		`X any 'json:"x"'`:                       "readonly x: unknown;",
		`X []any 'json:"x" oneof:"string null"'`: "readonly x: readonly (string | null)[];",
		`X Inner 'json:"x,omitempty"'`:           "must be a pointer",
		`X unloaded.Type 'json:"x"'`:             "cannot encode invalid type",
		``:                                       `"hand-in": R;`,
	} {
		if got := generated("hand-in", fields); !strings.Contains(got, want) {
			t.Errorf("%s: want %s, got %s", fields, want, got)
		}
	}
	if got := generated("hand-out", ""); !strings.Contains(got, "Store has no method") {
		t.Errorf("a verb without a method gives %s", got)
	}
}
