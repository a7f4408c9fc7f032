// Package instrument adds calls of package hooks to a checkout's source. It goes by the names that belong to the course, such as
// labrpc's methods, Make and Start. Every insertion stays on its line, so that stack traces keep their line numbers.
package instrument

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/gotest/internal/guest"
)

// A File is a source file that is being edited.
type File struct {
	Path   string
	Hooked []string // the names of labrpc's parts that got their hooks; see [Network]

	text    string
	syntax  *ast.File
	edits   []edit
	imports []string
}

// An edit replaces the text between two positions, which are usually the same.
type edit struct {
	from, to token.Pos
	text     string
}

// Parse reads a file. It returns nil for one with a syntax error, which the compiler reports better.
func Parse(path, text string) *File {
	syntax, err := parser.ParseFile(token.NewFileSet(), path, text, parser.SkipObjectResolution)
	if err != nil {
		return nil
	}
	return &File{Path: path, text: text, syntax: syntax}
}

// Instrument adds the hooks that a file's package calls for.
func (f *File) Instrument() {
	if f.syntax.Name.Name == "models" {
		f.hookModel()
	}
	for _, decl := range f.syntax.Decls {
		fn, ok := decl.(*ast.FuncDecl)
		if !ok || fn.Body == nil {
			continue
		}
		switch f.syntax.Name.Name {
		case "labrpc":
			f.hookNetwork(fn)
		case "labgob", "porcupine", "models": // their loops are long, and never wait
		default:
			f.hookServer(fn)
			f.hookStatements(fn)
		}
	}
}

// Text returns the edited source, and reports whether it differs.
func (f *File) Text() (text string, edited bool) {
	var imports strings.Builder
	for _, spec := range f.imports {
		imports.WriteString("; import " + spec)
	}
	edits := append(slices.Clone(f.edits), edit{f.syntax.Name.End(), f.syntax.Name.End(), imports.String()})
	slices.SortStableFunc(edits, func(a, b edit) int { return cmp.Compare(a.from, b.from) })
	var b strings.Builder
	done := 0
	for _, e := range edits {
		b.WriteString(f.text[done:f.offset(e.from)] + e.text)
		done = f.offset(e.to)
	}
	return b.String() + f.text[done:], len(f.edits)+len(f.imports) > 0
}

func (f *File) offset(p token.Pos) int   { return int(p - f.syntax.FileStart) }
func (f *File) source(n ast.Node) string { return f.text[f.offset(n.Pos()):f.offset(n.End())] }

// place returns a position as a Go string: "raft.go:12".
func (f *File) place(p token.Pos) string {
	line := 1 + strings.Count(f.text[:f.offset(p)], "\n")
	return strconv.Quote(filepath.Base(f.Path) + ":" + strconv.Itoa(line))
}

// Import adds one of the guest's packages under a name.
func (f *File) Import(name, guestPackage string) {
	if spec := name + " " + strconv.Quote(guest.Root+"/"+guestPackage); !slices.Contains(f.imports, spec) {
		f.imports = append(f.imports, spec)
	}
}

// insert adds code, in which package hooks has the name qlhooks.
func (f *File) insert(at token.Pos, format string, args ...any) {
	if strings.Contains(format, "qlhooks.") {
		f.Import("qlhooks", "hooks")
	}
	f.edits = append(f.edits, edit{at, at, fmt.Sprintf(format, args...)})
}

// begin adds a first statement to a function.
func (f *File) begin(fn *ast.FuncDecl, format string, args ...any) {
	f.insert(fn.Body.Lbrace+1, format+";", args...)
}

// A variable is a receiver, a parameter or a result.
type variable struct{ name, typ string }

func (v variable) named() bool { return v.name != "" && v.name != "_" }

func (f *File) variables(list *ast.FieldList) (all []variable) {
	if list == nil {
		return nil
	}
	for _, field := range list.List {
		if field.Names == nil {
			all = append(all, variable{"", f.source(field.Type)})
		}
		for _, name := range field.Names {
			all = append(all, variable{name.Name, f.source(field.Type)})
		}
	}
	return all
}

// signature returns a function's name, as in "Raft.Start", and its receiver and parameters.
func (f *File) signature(fn *ast.FuncDecl) (name string, in []variable) {
	in = slices.Concat(f.variables(fn.Recv), f.variables(fn.Type.Params))
	if fn.Recv == nil {
		return fn.Name.Name, in
	}
	return strings.TrimPrefix(in[0].typ, "*") + "." + fn.Name.Name, in
}

// resultAddresses names a function's results if they have no names, and returns "&a, &b".
func (f *File) resultAddresses(fn *ast.FuncDecl) string {
	results := fn.Type.Results
	var addresses []string
	if !results.Opening.IsValid() {
		f.insert(results.Pos(), "(")
		defer f.insert(results.End(), ")")
	}
	for i, field := range results.List {
		name := "qlresult" + strconv.Itoa(i)
		if field.Names == nil {
			f.insert(field.Pos(), "%s ", name)
			addresses = append(addresses, "&"+name)
		}
		for j, given := range field.Names {
			if given.Name == "_" {
				f.edits = append(f.edits, edit{given.Pos(), given.End(), name + strconv.Itoa(j)})
				addresses = append(addresses, "&"+name+strconv.Itoa(j))
			} else {
				addresses = append(addresses, "&"+given.Name)
			}
		}
	}
	return strings.Join(addresses, ", ")
}

// returns reports whether a function's results have these types.
func (f *File) returns(fn *ast.FuncDecl, types ...string) bool {
	return slices.EqualFunc(f.variables(fn.Type.Results), types, func(v variable, t string) bool { return v.typ == t })
}

func allNamed(variables []variable) bool {
	return !slices.ContainsFunc(variables, func(v variable) bool { return !v.named() })
}
