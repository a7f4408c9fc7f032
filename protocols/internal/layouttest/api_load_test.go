package layouttest

import (
	"bytes"
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/testinput"
)

// A listedPackage is a package as go list describes it.
type listedPackage struct {
	ImportPath, Dir string
	GoFiles         []string
	ImportMap       map[string]string // for the standard library's vendored packages
}

type importerFunc func(path string) (*types.Package, error)

func (f importerFunc) Import(path string) (*types.Package, error) { return f(path) }

// loadPublic type-checks the declarations of the public packages of the module in root, and of all that they import. It compiles
// nothing, so it is as quick with an empty build cache. The platform is fixed, so that every machine lists the same API.
func loadPublic(t *testing.T, root string) (public []*types.Package) {
	t.Helper()
	testinput.Files(t, filepath.Join(root, "go.mod")) // this process reads all other inputs itself
	dirs := readModule(t, os.DirFS(root)).public()
	list := exec.Command("go", "list", "-e", "-deps", "-json=ImportPath,Dir,GoFiles,ImportMap")
	for _, dir := range dirs {
		list.Args = append(list.Args, "./"+dir)
	}
	list.Dir, list.Stderr = root, os.Stderr
	list.Env = append(os.Environ(), "GOOS=linux", "GOARCH=amd64", "CGO_ENABLED=0", "GOWORK=off")
	out, err := list.Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // syntax trees are short-lived garbage
	fset, checked := token.NewFileSet(), map[string]*types.Package{"unsafe": types.Unsafe}
	for in := json.NewDecoder(bytes.NewReader(out)); in.More(); { // a package follows its imports
		var p listedPackage
		if err := in.Decode(&p); err != nil {
			t.Fatal(err)
		}
		if checked[p.ImportPath] != nil {
			continue
		}
		if checked[p.ImportPath], err = p.check(fset, checked); err != nil {
			t.Fatalf("%s: %v", p.ImportPath, err)
		}
	}
	for _, dir := range dirs {
		public = append(public, checked[modulePrefix+dir])
	}
	return public
}

func (p listedPackage) check(fset *token.FileSet, checked map[string]*types.Package) (*types.Package, error) {
	var files []*ast.File
	for _, name := range p.GoFiles {
		file, err := parser.ParseFile(fset, filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	config := types.Config{IgnoreFuncBodies: true, Sizes: types.SizesFor("gc", "amd64")}
	config.Importer = importerFunc(func(path string) (*types.Package, error) {
		if vendored, ok := p.ImportMap[path]; ok {
			path = vendored
		}
		return checked[path], nil
	})
	return config.Check(p.ImportPath, fset, files, nil)
}

const modulePrefix = "quorumlab/"

// inModule reports whether a name is declared in this module.
func inModule(o types.Object) bool {
	return o.Pkg() != nil && strings.HasPrefix(o.Pkg().Path(), modulePrefix)
}
