// Package layouttest checks what each package may import, which follows from its folder, and the manual's links. It parses the
// source files itself, so Go's test cache sees every input.
package layouttest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

var repository = os.DirFS("../../..")

// A pkg is one package of the module. Packages are named by their folders: "protocols/sim".
type pkg struct {
	name    string          // in the package clause; "" if the folder has only tests
	imports map[string]bool // packages of this module, under any build constraint, not counting its tests' imports

	testImports map[string]bool
	declares    bool // it has more than tests and a doc.go
}

// A module has its packages by folder.
type module map[string]*pkg

func readModule(t *testing.T, root fs.FS) module {
	t.Helper()
	m := module{}
	err := fs.WalkDir(root, ".", func(file string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && file != "." && outsideModule(root, file):
			return fs.SkipDir
		case d.IsDir() || path.Ext(file) != ".go" || ignoredByGo(file):
			return nil
		}
		return m.add(root, file)
	})
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func ignoredByGo(file string) bool { return strings.ContainsAny(path.Base(file)[:1], "._") }

// outsideModule reports whether a folder holds build output, test data, npm packages or another Go module.
func outsideModule(root fs.FS, dir string) bool {
	name := path.Base(dir)
	if ignoredByGo(dir) || name == "testdata" || name == "node_modules" || slices.Contains([]string{"bin", "build", "server/assets/dist"}, dir) {
		return true
	}
	_, err := fs.Stat(root, dir+"/go.mod")
	return err == nil
}

func (m module) add(root fs.FS, file string) error {
	source, err := fs.ReadFile(root, file)
	if err != nil {
		return err
	}
	parsed, err := parser.ParseFile(token.NewFileSet(), file, source, parser.ImportsOnly)
	if err != nil {
		return err
	}
	dir := path.Dir(file)
	if m[dir] == nil {
		m[dir] = &pkg{imports: map[string]bool{}, testImports: map[string]bool{}}
	}
	p := m[dir]
	if strings.HasSuffix(file, "_test.go") {
		addImports(p.testImports, parsed)
		return nil
	}
	if p.name == "" || p.name == "main" { // a library may have a generator, in package main, that a build constraint excludes
		p.name = parsed.Name.Name
	}
	p.declares = p.declares || path.Base(file) != "doc.go"
	addImports(p.imports, parsed)
	return nil
}

func addImports(to map[string]bool, file *ast.File) {
	for _, spec := range file.Imports {
		if imported, ok := strings.CutPrefix(strings.Trim(spec.Path.Value, "\"`"), "quorumlab/"); ok {
			to[imported] = true
		}
	}
}

func isInternal(dir string) bool { return slices.Contains(strings.Split(dir, "/"), "internal") }

// public lists, in order, the packages that another module can import.
func (m module) public() []string {
	return slices.DeleteFunc(sortedKeys(m), func(dir string) bool { return m[dir].name == "" || m[dir].name == "main" || isInternal(dir) })
}

// uses lists the public packages that dir imports, directly or through internal packages. An internal package thus needs no
// layer of its own: it is bound by the rules of every package that imports it.
func (m module) uses(dir string) []string {
	seen := map[string]bool{}
	var visit func(string)
	visit = func(dir string) {
		for imported := range m[dir].imports {
			if seen[imported] {
				continue
			}
			seen[imported] = true
			if isInternal(imported) && m[imported] != nil {
				visit(imported)
			}
		}
	}
	visit(dir)
	return slices.DeleteFunc(sortedKeys(seen), isInternal)
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

func readLines(t *testing.T, root fs.FS, file string) []string {
	t.Helper()
	text, err := fs.ReadFile(root, file)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.ReplaceAll(string(text), "\r\n", "\n"), "\n")
}
