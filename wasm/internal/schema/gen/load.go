package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"

	"golang.org/x/tools/go/packages"
)

// load reads the tables of the repository in root. It ignores generated code and function bodies, which need not compile yet.
func load(root string) (*model, error) {
	config := &packages.Config{Dir: root, Mode: packages.LoadAllSyntax &^ packages.NeedTypesInfo, Fset: token.NewFileSet(), ParseFile: parse}
	roots, err := packages.Load(config, schemaPackage, configPackage, lessonPackage, roomlogPackage, wirePackage)
	if err != nil {
		return nil, err
	}
	var files []*ast.File
	byPath := map[string]*packages.Package{}
	for p := range packages.Postorder(roots) {
		for _, e := range p.Errors {
			if e.Kind != packages.TypeError {
				return nil, e
			}
		}
		if byPath[p.PkgPath] = p; strings.HasPrefix(p.PkgPath, "quorumlab/") {
			files = append(files, p.Syntax...)
		}
	}
	m, err := newModel(config.Fset, files, byPath[schemaPackage].Types, byPath[configPackage].Types, byPath[lessonPackage].Types)
	m.roomlog, m.wire = byPath[roomlogPackage], byPath[wirePackage]
	m.root, m.loaded = root, loadedPackages{}
	for path, p := range byPath {
		m.loaded[path] = p.Types
	}
	return m, err
}

func parse(fset *token.FileSet, path string, src []byte) (*ast.File, error) {
	mode := parser.ParseComments | parser.SkipObjectResolution
	if strings.HasSuffix(filepath.ToSlash(path), goFile) {
		mode = parser.PackageClauseOnly
	}
	file, err := parser.ParseFile(fset, path, src, mode)
	if err != nil {
		return file, err
	}
	for _, decl := range file.Decls {
		if f, ok := decl.(*ast.FuncDecl); ok {
			f.Body = nil
		}
	}
	return file, nil
}

// comments returns the comments of types, fields and interface methods, by the position of their names.
func comments(files []*ast.File) map[token.Pos]string {
	docs := map[token.Pos]string{}
	for _, file := range files {
		for node := range ast.Preorder(file) {
			switch n := node.(type) {
			case *ast.GenDecl:
				for _, spec := range n.Specs {
					if t, ok := spec.(*ast.TypeSpec); ok {
						docs[t.Name.Pos()] = strings.TrimSpace(n.Doc.Text() + t.Doc.Text())
					}
				}
			case *ast.Field:
				for _, name := range n.Names {
					docs[name.Pos()] = strings.TrimSpace(n.Doc.Text() + n.Comment.Text())
				}
			}
		}
	}
	return docs
}
