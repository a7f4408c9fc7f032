package python

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"
)

var builtins = wordSet(`NotImplemented classmethod delattr issubclass object property staticmethod super vars
	abs all any ascii bin bool callable chr dict divmod enumerate filter float format frozenset getattr
	hasattr hash hex int isinstance iter len list map max min next oct ord pow range repr reversed round set setattr
	slice sorted str sum tuple type zip`)

func init() {
	for name := range ExceptionBases {
		builtins[name] = true
	}
}

// replaceable are the host's functions that a program may redefine. Without any of the others, its nodes could do nothing.
var replaceable = wordSet("agree choose nodes now print refuse")

// Builtins returns the names of the language's built-in functions and types, sorted.
func Builtins() []string { return slices.Sorted(maps.Keys(builtins)) }

// Resolve checks that every name in the program is defined, and that the top
// level redefines none of the host's names. predeclared reports whether the host
// defines a name; that includes the program's classes. Resolve also sets the
// Binding of each identifier in File. An error is an [*Error] that lists all
// that is wrong, including what [Parse] found.
func (m *Module) Resolve(predeclared func(name string) bool) error {
	// Undefined names are found below. Starlark's resolver would look for a
	// suggestion for each of them, which takes quadratic time.
	everything := func(string) bool { return true }
	// After a parse error, the tree has statements that are out of place.
	errs, parsed := slices.Clone(m.errors), m.errors == nil
	if err := resolve.File(m.File, everything, everything); err != nil && parsed {
		var list resolve.ErrorList
		errors.As(err, &list)
		return errorAt(list[0].Pos, "%s", list[0].Msg)
	}
	for _, global := range m.File.Module.(*resolve.Module).Globals {
		isClass := func(c *Class) bool { return c.Name == global.First.Name }
		if id := global.First; parsed && predeclared(id.Name) && !replaceable[id.Name] && !slices.ContainsFunc(m.Classes, isClass) {
			errs = append(errs, errorAt(id.NamePos, "'%s' is built in and cannot be redefined; choose another name", id.Name))
		}
	}
	return joinErrors(slices.Concat(errs, m.checkImports(predeclared), m.checkNames(predeclared)))
}

// checkNames returns an error for the first use of each undefined name.
func (m *Module) checkNames(predeclared func(name string) bool) (errs []*Error) {
	var undefined []*syntax.Ident
	where := map[string]syntax.Stmt{}
	known := maps.Clone(builtins) // candidates for a suggestion
	for _, stmt := range m.File.Stmts {
		eachVariable(stmt, func(id *syntax.Ident, scope resolve.Scope) {
			switch {
			case scope == resolve.Global:
				known[id.Name] = true
			case scope != resolve.Predeclared, builtins[id.Name], id.Name[0] == '$', id.Name == "__name__":
			case keywords[id.Name], predeclared(id.Name):
				known[id.Name] = true
			case where[id.Name] == nil && !m.excused[id.Name] && m.unavailable[id.Name] == nil:
				undefined, where[id.Name] = append(undefined, id), stmt
			}
		})
	}
	for n, id := range undefined {
		text := "name '" + id.Name + "' is not defined"
		if n < errorsShown { // an explanation takes linear time
			text = m.explain(id.Name, where[id.Name], maps.Clone(known), predeclared)
		}
		errs = append(errs, errorAt(id.NamePos, "%s", text))
	}
	return errs
}

func eachVariable(n syntax.Node, f func(*syntax.Ident, resolve.Scope)) {
	syntax.Walk(n, func(n syntax.Node) bool {
		if id, ok := n.(*syntax.Ident); ok {
			if b, ok := id.Binding.(*resolve.Binding); ok {
				f(id, b.Scope)
			}
		}
		return true
	})
}

// explain words the error for an undefined name in a top-level statement.
func (m *Module) explain(name string, where syntax.Stmt, known map[string]bool, predeclared func(string) bool) string {
	text := "name '" + name + "' is not defined"
	if known[name] {
		return text + " yet; move its definition above this line"
	}
	if name == "self" {
		return text + "; make it the first parameter of the method"
	}
	if m.isMember(name, where) {
		return text + "; did you mean 'self." + name + "'?"
	}
	if why, ok := unsupportedNames[name]; ok {
		return text + "; " + why
	}
	if statement := missingImport(name); statement != "" {
		return text + "; add the line: " + statement
	}
	eachVariable(where, func(id *syntax.Ident, scope resolve.Scope) {
		if scope != resolve.Predeclared {
			known[id.Name] = true
		}
	})
	for _, candidate := range edits(name) {
		if predeclared(candidate) {
			known[candidate] = true
		}
	}
	return text + Suggestion(name, slices.Collect(maps.Keys(known)))
}

// isMember reports whether where is a method whose class has a method, an
// attribute or a field of that name.
func (m *Module) isMember(name string, where syntax.Stmt) (found bool) {
	for _, c := range m.Classes {
		if !slices.ContainsFunc(c.Methods, func(f *Function) bool { return f.Def == where }) {
			continue
		}
		found = slices.ContainsFunc(c.Attributes, func(a Constant) bool { return a.Name == name })
		for _, f := range c.Methods {
			syntax.Walk(f.Def, func(n syntax.Node) bool {
				dot, ok := n.(*syntax.DotExpr)
				found = found || f.Name == name || ok && isName(dot.X, "self") && dot.Name.Name == name
				return !found
			})
		}
	}
	return found
}

// suggestedMax is the length of the longest name that gets a suggestion.
const suggestedMax = 40

// edits returns the names that are one typo away from name. The host's names
// cannot be listed, only tested.
func edits(name string) (names []string) {
	if len(name) > suggestedMax {
		return nil
	}
	for n := range len(name) + 1 {
		head, tail := name[:n], name[n:]
		after := tail[min(1, len(tail)):]
		names = append(names, head+after)
		if after != "" {
			names = append(names, head+after[:1]+tail[:1]+after[1:])
		}
		for _, r := range "abcdefghijklmnopqrstuvwxyz_ABCDEFGHIJKLMNOPQRSTUVWXYZ" {
			names = append(names, head+string(r)+tail, head+string(r)+after)
		}
	}
	return names
}

// Suggestion returns "; did you mean 'x'?" for the candidate nearest to a
// misspelled name, or "" if none is near. The order of candidates doesn't matter.
func Suggestion(name string, candidates []string) string {
	if len(name) > suggestedMax {
		return ""
	}
	best, limit := "", min((len(name)+1)/3, 3)
	for _, c := range candidates {
		if c == name || strings.ContainsAny(c, "$.") || len(c) > len(name)+limit {
			continue
		}
		if d := distance(strings.ToLower(name), strings.ToLower(c)); d < limit || d == limit && (best == "" || c < best) {
			best, limit = c, d
		}
	}
	if best == "" {
		return ""
	}
	return "; did you mean '" + best + "'?"
}

// distance counts the insertions, deletions, replacements and swaps from a to b.
func distance(a, b string) int {
	older, previous, row := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		older, previous, row = previous, row, older
		row[0] = i + 1
		for j := range len(b) {
			d := previous[j]
			if a[i] != b[j] {
				d = 1 + min(d, previous[j+1], row[j])
			}
			if i > 0 && j > 0 && a[i] == b[j-1] && a[i-1] == b[j] {
				d = min(d, older[j-1]+1)
			}
			row[j+1] = d
		}
	}
	return row[len(b)]
}
