package instrument

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/gotest/internal/guest"
)

// Strings returns the values of a file's string literals.
func (f *File) Strings() (values []string) {
	for node := range ast.Preorder(f.syntax) {
		if literal, ok := node.(*ast.BasicLit); ok && literal.Kind == token.STRING {
			value, _ := strconv.Unquote(literal.Value) // it has been parsed
			values = append(values, value)
		}
	}
	return values
}

func (f *File) importOf(match func(path string) bool) *ast.ImportSpec {
	i := slices.IndexFunc(f.syntax.Imports, func(spec *ast.ImportSpec) bool { return match(strings.Trim(spec.Path.Value, "\"`")) })
	if i < 0 {
		return nil
	}
	return f.syntax.Imports[i]
}

func (f *File) execImport() *ast.ImportSpec {
	return f.importOf(func(path string) bool { return path == "os/exec" })
}

// StartsProcesses reports whether a file imports os/exec.
func (f *File) StartsProcesses() bool { return f.execImport() != nil }

// ReplaceExec makes a file that starts processes use package daemon instead.
func (f *File) ReplaceExec() {
	spec, name := f.execImport(), "exec"
	if spec.Name != nil {
		name = spec.Name.Name
	}
	f.edits = append(f.edits, edit{spec.Pos(), spec.End(), fmt.Sprintf("%s %q", name, guest.Root+"/daemon")})
}

// AsDaemon turns a program's only file into a file of a test package, which registers it with package daemon.
func (f *File) AsDaemon(name, testPackage string) {
	f.edits = append(f.edits, edit{f.syntax.Name.Pos(), f.syntax.Name.End(), testPackage})
	for _, decl := range f.syntax.Decls {
		if fn, ok := decl.(*ast.FuncDecl); ok && fn.Recv == nil && fn.Name.Name == "main" {
			f.Import("qldaemon", "daemon")
			f.edits = append(f.edits, edit{fn.Name.Pos(), fn.Body.Lbrace, fmt.Sprintf("init() { qldaemon.Register(%q, func() ", name)})
			f.insert(fn.End(), ") }")
		}
	}
}
