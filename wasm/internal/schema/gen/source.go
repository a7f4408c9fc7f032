package main

import (
	"errors"
	"go/ast"
	"go/build"
	"go/types"
	"os"
	"path/filepath"
)

// A source is one package, type-checked without loading what it imports, which for the server's packages is most of
// the repository. A declaration that depends on a package that the schema doesn't import has an invalid type.
type source struct {
	*types.Package
	files []*ast.File
}

// source reads the package in a folder of the repository.
func (m *model) source(folder string) (source, error) {
	listed, err := build.ImportDir(filepath.Join(m.root, folder), 0)
	if err != nil {
		return source{}, err
	}
	var s source
	for _, name := range listed.GoFiles {
		path := filepath.Join(listed.Dir, name)
		text, err := os.ReadFile(path)
		if err != nil {
			return source{}, err
		}
		file, err := parse(m.fset, path, text)
		if err != nil {
			return source{}, err
		}
		s.files = append(s.files, file)
	}
	config := types.Config{Importer: m.loaded, Error: func(error) {}} // what is generated is checked where it is used
	s.Package, _ = config.Check("quorumlab/"+folder, m.fset, s.files, nil)
	return s, nil
}

// loadedPackages is an importer of the packages that load has read, by their paths.
type loadedPackages map[string]*types.Package

func (l loadedPackages) Import(path string) (*types.Package, error) {
	if p := l[path]; p != nil {
		return p, nil
	}
	return nil, errors.New("not loaded")
}

// initializer returns the expression that a package-level variable is declared with, or nil.
func (s source) initializer(name string) ast.Expr {
	for _, file := range s.files {
		for node := range ast.Preorder(file) {
			if v, ok := node.(*ast.ValueSpec); ok && len(v.Values) == 1 && v.Names[0].Name == name {
				return v.Values[0]
			}
		}
	}
	return nil
}
