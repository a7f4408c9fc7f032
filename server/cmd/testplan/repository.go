package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// A repository describes the checkout's packages, tests and lesson figures.
type repository struct {
	files    fs.FS
	module   string                // the module's path
	packages map[string]*goPackage // by folder
	figures  map[string][]string   // the paths of lessons' figures, by the protocol that they run
}

// A goPackage is a package that ./... matches.
type goPackage struct {
	dir         string              // relative to the root, with slashes
	deps        []string            // the folders of this module's packages that it imports, directly or not
	testImports []string            // the folders of those that its tests import directly
	testFiles   map[string][]string // the top-level tests, fuzz tests and examples of each test file
	tests       []string            // those of all files, sorted
	protocol    string              // set if the package is an engine, that is, if it has scenarios
}

func loadRepository(root, goCommand string) (*repository, error) {
	listing, err := output(root, goCommand, "list", "-e", "-json=ImportPath,Module,Deps,TestImports,XTestImports,TestGoFiles,XTestGoFiles", "./...")
	if err != nil {
		return nil, err
	}
	r := &repository{files: os.DirFS(root), packages: map[string]*goPackage{}}
	for decoder := json.NewDecoder(strings.NewReader(listing)); decoder.More(); {
		var listed struct {
			ImportPath                      string
			Module                          struct{ Path string }
			Deps, TestGoFiles, XTestGoFiles []string
			TestImports, XTestImports       []string
		}
		if err := decoder.Decode(&listed); err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		r.module = listed.Module.Path
		p := &goPackage{dir: path.Clean("./" + strings.TrimPrefix(listed.ImportPath, listed.Module.Path))}
		p.deps, p.testImports = r.folders(listed.Deps), r.folders(append(listed.TestImports, listed.XTestImports...))
		if err := p.readTests(root, append(listed.TestGoFiles, listed.XTestGoFiles...)); err != nil {
			return nil, err
		}
		if strings.HasPrefix(p.dir, "protocols/") && r.exists(p.dir+"/scenarios") {
			p.protocol = path.Base(p.dir)
		}
		r.packages[p.dir] = p
	}
	if !r.exists("go.mod") {
		return nil, errors.New("there is no go.mod here: run this command from the root of the repository")
	}
	return r, r.readFigures()
}

// folders returns the folders of those import paths that are in this module.
func (r *repository) folders(importPaths []string) (dirs []string) {
	for _, importPath := range importPaths {
		if dir, ok := strings.CutPrefix(importPath, r.module+"/"); ok {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}

var testFunction = regexp.MustCompile(`^(Test|Fuzz|Example)($|\P{Ll})`)

func (p *goPackage) readTests(root string, files []string) error {
	p.testFiles = map[string][]string{}
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(root, p.dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		var tests []string
		for _, decl := range file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok && f.Recv == nil && f.Name.Name != "TestMain" && testFunction.MatchString(f.Name.Name) {
				tests = append(tests, f.Name.Name)
			}
		}
		p.testFiles[name] = tests
		p.tests = append(p.tests, tests...)
	}
	slices.Sort(p.tests)
	p.tests = slices.Compact(p.tests) // a package and its external tests may use one name twice
	return nil
}

var clusterLine = regexp.MustCompile(`(?m)^cluster (\S+)`)

func (r *repository) readFigures() error {
	r.figures = map[string][]string{}
	for _, figure := range r.glob("lessons/*/*.txt") {
		text, err := fs.ReadFile(r.files, figure)
		if err != nil {
			return err
		}
		if m := clusterLine.FindSubmatch(text); m != nil {
			r.figures[string(m[1])] = append(r.figures[string(m[1])], figure)
		}
	}
	return nil
}

// glob returns the paths that match a pattern; none if the pattern is malformed.
func (r *repository) glob(pattern string) []string {
	matches, _ := fs.Glob(r.files, pattern)
	return matches
}

func (r *repository) exists(pattern string) bool { return len(r.glob(pattern)) > 0 }

// owner returns the package in the nearest folder above a file, or nil.
func (r *repository) owner(file string) *goPackage {
	for dir := path.Dir(file); ; dir = path.Dir(dir) {
		if p := r.packages[dir]; p != nil || dir == "." {
			return p
		}
	}
}

// affectedBy returns the folders of the packages that own a changed file, and of those whose code or tests import them.
func (r *repository) affectedBy(changed []string) set {
	affected, edited := set{}, set{}
	for _, file := range changed {
		if owner := r.owner(file); owner != nil {
			affected.add(owner.dir)
			edited[owner.dir] = edited[owner.dir] || !strings.HasSuffix(file, "_test.go")
		}
		edited[path.Dir(file)] = edited[path.Dir(file)] || r.packages[path.Dir(file)] == nil // it may be a deleted package
	}
	isEdited := func(dir string) bool { return edited[dir] }
	rebuilt := func(dir string) bool {
		return edited[dir] || r.packages[dir] != nil && slices.ContainsFunc(r.packages[dir].deps, isEdited)
	}
	for dir, p := range r.packages {
		if rebuilt(dir) || slices.ContainsFunc(p.testImports, rebuilt) {
			affected.add(dir)
		}
	}
	return affected
}

// enginesUsing returns the engines that are, or import, the package that owns a file.
func (r *repository) enginesUsing(file string) (engines []*goPackage) {
	owner := r.owner(file)
	for _, p := range r.packages {
		if owner != nil && p.protocol != "" && (p == owner || slices.Contains(p.deps, owner.dir)) {
			engines = append(engines, p)
		}
	}
	return engines
}

// lessonsUsing returns the ID of the lesson that a file belongs to. For a file in lessons/interview it adds the IDs of the
// questions that the file is or that mention it.
func (r *repository) lessonsUsing(file string) []string {
	parts := strings.Split(file, "/")
	if len(parts) < 3 || parts[0] != "lessons" {
		return nil
	}
	ids := []string{parts[1]}
	if parts[1] == "interview" {
		name := strings.TrimSuffix(parts[2], path.Ext(parts[2]))
		for _, question := range r.glob("lessons/interview/*.md") {
			// A question that cannot be read is selected, and its test reports why.
			if text, err := fs.ReadFile(r.files, question); err != nil || question == file || strings.Contains(string(text), name) {
				ids = append(ids, strings.TrimSuffix(path.Base(question), ".md"))
			}
		}
	}
	return ids
}
