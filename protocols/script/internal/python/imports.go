package python

import (
	"fmt"
	"slices"
	"strings"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"
)

// An imported name is one that an import statement binds, or would bind if the
// library had the module or member.
type imported struct {
	id   *syntax.Ident
	path string // such as "math" or "math.floor"
}

// importStatement parses import and from. What the library lacks binds nothing,
// and is an error only if the program uses it.
func (p *parser) importStatement() []syntax.Stmt {
	pos := p.tok.pos
	stmts := []syntax.Stmt{pass(pos)}
	add := func(id *syntax.Ident, module, member string) {
		path := strings.TrimSuffix(module+"."+member, ".")
		load := call(pos, HelperImport, stringLiteral(pos, module), stringLiteral(pos, member))
		if why := lacking(module, member); why != "" {
			if p.expectsImportError() {
				stmts = append(stmts, &syntax.ExprStmt{X: load})
			}
			if p.module.unavailable[id.Name] == nil {
				p.module.unavailable[id.Name] = errorAt(id.NamePos, "%s", why)
			}
			return
		}
		p.bind(id)
		p.module.imports[id.Name] = append(p.module.imports[id.Name], imported{id, path})
		stmts = append(stmts, assignment(pos, id, load))
	}
	alias := func(id *syntax.Ident) *syntax.Ident {
		if p.accept("as") {
			return p.name()
		}
		return id
	}
	if p.next().text == "import" {
		for more := true; more; more = p.accept(",") {
			pos := p.tok.pos
			module := p.modulePath()
			root, _, _ := strings.Cut(module, ".")
			if !p.tok.is("as") && lacking(module, "") == "" {
				module = root
			}
			add(alias(ident(pos, root)), module, "")
		}
		return stmts
	}
	module := ""
	for p.tok.is(".") || p.tok.is("...") {
		module += p.next().text
	}
	if module == "" || !p.tok.is("import") {
		module += p.modulePath()
	}
	if p.expect("import"); p.accept("*") {
		if p.scope.function {
			fail(pos, "import * is only allowed at the top level")
		}
		for _, member := range p.mentioned(module) {
			add(ident(pos, member), module, member)
		}
		return stmts
	}
	parenthesized := p.accept("(")
	for more := true; more; more = p.accept(",") && !(parenthesized && p.tok.is(")")) {
		member := p.name()
		add(alias(member), module, member.Name)
	}
	if parenthesized {
		p.close(")")
	}
	return stmts
}

// expectsImportError reports whether the current block soon ends in except
// ImportError, so that the program has a fallback for a failed import.
func (p *parser) expectsImportError() bool {
	const lookahead = 100
	ahead := p.tokens[:min(len(p.tokens), lookahead)]
	n := slices.IndexFunc(ahead, func(t token) bool { return t.kind == indent || t.kind == dedent || t.is("except") })
	if n >= 0 && ahead[n].kind == dedent {
		n++
	}
	if n < 0 || n == len(ahead) || !ahead[n].is("except") {
		return false
	}
	for _, t := range ahead[n:] {
		if t.is(":") {
			break
		} else if t.kind == name && (t.text == "ImportError" || t.text == "ModuleNotFoundError") {
			return true
		}
	}
	return false
}

func (p *parser) modulePath() string {
	parts := []string{p.name().Name}
	for p.accept(".") {
		parts = append(parts, p.name().Name)
	}
	return strings.Join(parts, ".")
}

// mentioned returns the members of a module that import * has to bind: those
// that the program mentions, unless it has a class of that name.
func (p *parser) mentioned(module string) []string {
	if p.words == nil {
		p.words = map[string]bool{}
		classes, previous := map[string]bool{}, token{}
		for _, t := range p.all {
			if t.kind == name {
				classes[t.text] = classes[t.text] || previous.is("class")
				p.words[t.text] = !classes[t.text]
			}
			previous = t
		}
	}
	return slices.DeleteFunc(Members(module), func(member string) bool { return !p.words[member] })
}

// Imported returns the path of the module or member that e names, such as
// "enum.Enum", or "" if it names none. It goes by the latest import of the name,
// and ignores scopes.
func (m *Module) Imported(e syntax.Expr) string {
	switch e := e.(type) {
	case *syntax.Ident:
		if all := m.imports[e.Name]; all != nil {
			return all[len(all)-1].path
		}
	case *syntax.DotExpr:
		if module := m.Imported(e.X); module != "" {
			return module + "." + e.Name.Name
		}
	}
	return ""
}

// checkImports returns an error for each import that the program uses and the
// library lacks, and for each unknown attribute of a module. The names must have
// been resolved. The host's names may be imported from anywhere, as for a linter.
func (m *Module) checkImports(predeclared func(name string) bool) (errs []*Error) {
	paths, reported := map[*syntax.Ident]string{}, map[string]bool{}
	for _, all := range m.imports {
		for _, name := range all {
			paths[name.id] = name.path
		}
	}
	report := func(e *Error) {
		if !reported[e.Text] {
			reported[e.Text], errs = true, append(errs, e)
		}
	}
	syntax.Walk(m.File, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.Ident:
			b, _ := n.Binding.(*resolve.Binding)
			if e := m.unavailable[n.Name]; e != nil && b != nil && b.Scope == resolve.Predeclared && !predeclared(n.Name) {
				report(e)
			}
		case *syntax.DotExpr:
			if id, ok := n.X.(*syntax.Ident); ok {
				b, _ := id.Binding.(*resolve.Binding)
				if b != nil && library[paths[b.First]] != "" && !reported[paths[b.First]+"."+n.Name.Name] {
					reported[paths[b.First]+"."+n.Name.Name] = true
					if why := lacking(paths[b.First], n.Name.Name); why != "" {
						report(errorAt(n.Name.NamePos, "%s", why))
					}
				}
			}
		}
		return true
	})
	return errs
}

// listedMax is the most members that an error lists.
const listedMax = 25

// lacking explains why a module, or a member if one is given, cannot be imported.
// It returns "" if it can.
func lacking(module, member string) string {
	if _, ok := library[module]; !ok {
		root, _, _ := strings.Cut(module, ".")
		text := fmt.Sprintf("the module '%s' is not available", module)
		if why, ok := unsupportedModules[root]; ok {
			return text + "; " + why
		}
		if hint := Suggestion(module, Modules()); hint != "" {
			return text + hint
		}
		return text + "; a program is one file, and can import " + strings.Join(Modules(), ", ")
	}
	if member == "" || members[module][member] {
		return ""
	}
	text := fmt.Sprintf("'%s.%s' is not available", module, member)
	if why, ok := unsupportedModules[module+"."+member]; ok {
		return text + "; " + why
	}
	if hint := Suggestion(member, Members(module)); hint != "" {
		return text + hint
	}
	if len(members[module]) > listedMax {
		return text + "; the language reference lists what the module has"
	}
	return text + "; the module has " + strings.Join(Members(module), ", ")
}

// missingImport returns the import statement that would define a name, or "".
func missingImport(name string) string {
	if _, ok := library[name]; ok {
		return "import " + name
	}
	// The names in other modules, such as count and error, are more likely to be the program's own.
	for _, module := range []string{"abc", "collections", "copy", "dataclasses", "enum", "functools", "heapq", "typing"} {
		if members[module][name] {
			return "from " + module + " import " + name
		}
	}
	return ""
}
