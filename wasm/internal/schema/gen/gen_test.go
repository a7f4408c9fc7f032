package main

import (
	"bytes"
	"go/ast"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"quorumlab/protocols/enginetest/testinput"
)

const root = "../../../.."

var loadOnce = sync.OnceValues(func() (*model, error) { return load(root) })

func repository(t *testing.T) *model {
	t.Helper()
	testinput.Packages(t, schemaPackage, configPackage, roomlogPackage, wirePackage)
	m, err := loadOnce()
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// sample returns the model of a schema with one request, whose response R has these fields.
func sample(t *testing.T, fields string) (*model, error) {
	t.Helper()
	fset := token.NewFileSet()
	file, err := parse(fset, "sample.go", []byte("package schema\ntype R struct{"+strings.ReplaceAll(fields, "'", "`")+`}
		type SampleRequests interface {
			// get: an example.
			Get(*struct{}) (*R, error)
		}
		type (tuple struct{}; union struct{}; Inner struct{}; Color string)
		const Red, Blue Color = "red", "blue"`))
	if err != nil {
		t.Fatal(err)
	}
	files := []*ast.File{file}
	p, _ := (&types.Config{Error: func(error) {}}).Check(schemaPackage, fset, files, nil) // as in load
	return newModel(fset, files, p)
}

func TestTheGeneratedCodeIsCurrent(t *testing.T) {
	files, err := generate(repository(t))
	if err != nil {
		t.Fatal(err)
	}
	for path, want := range files {
		if got, err := os.ReadFile(filepath.Join(root, path)); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s is out of date; run make generate", path)
		}
	}
	entries, err := os.ReadDir(filepath.Join(root, tsFolder))
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		path := tsFolder + entry.Name()
		text, err := os.ReadFile(filepath.Join(root, path))
		if err == nil && files[path] == nil && bytes.HasPrefix(text, []byte("// Code generated")) {
			t.Errorf("nothing generates %s; delete it", path)
		}
	}
}

func TestTypeScriptTypes(t *testing.T) {
	for fields, want := range map[string]string{
		`X uint32 'json:"x"'`:                   "  x: number;",
		`X *bool 'json:"x"'`:                    "  x: boolean | null;",
		`X *Inner 'json:"x,omitempty"'`:         "  x?: Inner;",
		`X string 'json:"x" ts:"optional"'`:     "  x?: string;",
		`X [][2]string 'json:"x,omitzero"'`:     "  x?: [string, string][];",
		`X []string 'json:"x" oneof:"- a-b"'`:   `  x: ("" | "a-b")[];`,
		`X Color 'json:"x"'`:                    `type Color = "blue" | "red";`,
		`*Inner`:                                "R extends Partial<Inner> {",
		`_ tuple; X *int 'json:"x,omitempty"'`:  "type R = readonly [x?: number];",
		`_ union; A *Inner; B *string`:          "type R = Inner | string;",
		"X int 'json:\"x\"' // in a/*/b only\n": "/** in a/* /b only */",
	} {
		m, err := sample(t, fields)
		if got := string(typeScript(m)); err != nil || !strings.Contains(got, want) || !strings.Contains(got, "  get: R;") {
			t.Errorf("%s: want %s, got %v\n%s", fields, want, err, got)
		}
	}
}

func TestAFieldThatCannotBeEncodedIsReportedWithItsPlace(t *testing.T) {
	for fields, want := range map[string]string{
		`X int`:                              "expected a tag",
		`X int 'json:"x,string"'`:            "expected a tag",
		`X float64 'json:"x"'`:               "cannot encode float64",
		`X map[string]int 'json:"x"'`:        "cannot encode map",
		`X []struct{} 'json:"x"'`:            "cannot encode struct",
		`X Missing 'json:"x"'`:               "cannot encode invalid type",
		`X Inner 'json:"x,omitempty"'`:       "must be a pointer",
		`_ union; X Inner`:                   "must be a pointer",
		`Y int 'json:"x"'; X int 'json:"x"'`: "already has a member",
	} {
		_, err := sample(t, fields)
		if err == nil || !strings.HasPrefix(err.Error(), "sample.go:2:") || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", fields, err, want)
		}
	}
}

func TestANodeIDIsRefused(t *testing.T) {
	id := repository(t).decls["Intent"].Pkg().Scope().Lookup("NodeID")
	m := &model{fset: token.NewFileSet()}
	if m.addType(types.NewSlice(id.Type()), id); len(m.errs) != 1 {
		t.Errorf("got the errors %v, want one", m.errs)
	}
}
