package interp

import (
	"maps"
	"slices"
	"strconv"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// This file lets functions be stored, as in defaultdict(lambda: 0) or a dict of callbacks. Starlark can create a function only by running
// its definition, so a closure is rebuilt by a factory: a function that takes its defaults and captured values, and runs that definition.

// A place identifies a def or a lambda. The modules of a program have different line numbers.
type place struct {
	name         string
	line, column int32
}

// reduceFunction gives a function the parts line, column, its defaults and its captured values. The fields name the last.
func reduceFunction(fn *starlark.Function) Reduction {
	at := fn.Position()
	r := Reduction{Kind: "closure", Name: fn.Name(), Parts: []value{starlark.MakeInt(int(at.Line)), starlark.MakeInt(int(at.Col))}}
	for n := range fn.NumParams() {
		if v := fn.ParamDefault(n); v != nil {
			r.Parts = append(r.Parts, v)
		}
	}
	for n := range fn.NumFreeVars() {
		variable, v := fn.FreeVar(n)
		r.Fields, r.Parts = append(r.Fields, variable.Name), append(r.Parts, or(v, starlark.None))
	}
	return r
}

func (i *Interpreter) rebuildFunction(r Reduction) value {
	at := place{r.Name, int32(i.size(r.Parts[0])), int32(i.size(r.Parts[1]))}
	for _, u := range i.units {
		if i.factories[at] == nil {
			i.factories[at] = i.factory(u, at, r.Fields)
		}
	}
	return i.call(i.factories[at], r.Parts[2:]...)
}

// factory compiles the factory for a function, or returns nil if the module has none at that place.
func (i *Interpreter) factory(u *unit, at place, captured []string) value {
	const factoryName = "$factory"
	pos := syntax.MakePosition(&u.file.Path, at.line, at.column)
	name := func(name string) *syntax.Ident { return &syntax.Ident{NamePos: pos, Name: name} }
	def := &syntax.DefStmt{Def: pos, Name: name(factoryName)}
	withPassedDefaults := func(params []syntax.Expr) []syntax.Expr {
		params = slices.Clone(params)
		for n, param := range params {
			if b, ok := param.(*syntax.BinaryExpr); ok {
				passed := "$default" + strconv.Itoa(n)
				def.Params = append(def.Params, name(passed))
				params[n] = &syntax.BinaryExpr{X: b.X, OpPos: b.OpPos, Op: b.Op, Y: name(passed)}
			}
		}
		return params
	}
	syntax.Walk(u.file, func(n syntax.Node) bool {
		switch f := n.(type) {
		case *syntax.DefStmt:
			if def.Body == nil && at == (place{f.Name.Name, f.Def.Line, f.Def.Col}) {
				inner := &syntax.DefStmt{Def: f.Def, Name: name(at.name), Params: withPassedDefaults(f.Params), Body: f.Body}
				def.Body = []syntax.Stmt{inner, &syntax.ReturnStmt{Return: pos, Result: name(at.name)}}
			}
		case *syntax.LambdaExpr:
			if def.Body == nil && at == (place{"lambda", f.Lambda.Line, f.Lambda.Col}) {
				inner := &syntax.LambdaExpr{Lambda: f.Lambda, Params: withPassedDefaults(f.Params), Body: f.Body}
				def.Body = []syntax.Stmt{&syntax.ReturnStmt{Return: pos, Result: inner}}
			}
		}
		return def.Body == nil
	})
	if def.Body == nil {
		return nil
	}
	for _, variable := range captured {
		def.Params = append(def.Params, name(variable))
	}
	file := &syntax.File{Path: u.file.Path, Options: u.file.Options, Stmts: []syntax.Stmt{def}}
	program, err := starlark.FileProgram(file, func(string) bool { return true })
	i.check(err)
	names := maps.Clone(i.predeclared)
	maps.Copy(names, u.variables)
	globals, err := program.Init(&i.thread, names)
	i.check(err)
	return globals[factoryName]
}

// Reduce implements [Reducible].
func (m *boundMethod) Reduce() Reduction {
	return Reduction{Kind: "method", Name: m.Name(), Parts: []value{m.fn, m.self}}
}

// Reduce implements [Reducible]. The parts are its library module, and what it is an attribute of, if anything.
func (b *builtin) Reduce() Reduction {
	r := Reduction{Kind: "builtin", Name: b.name, Parts: []value{starlark.String(b.module)}}
	if b.receiver != nil {
		r.Parts = append(r.Parts, b.receiver)
	} else if b.owner != "" {
		r.Parts = append(r.Parts, b.i.predeclared[b.owner])
	}
	return r
}

// Reduce implements [Reducible].
func (v *variable) Reduce() Reduction {
	return Reduction{Kind: "variable", Name: v.name, Extra: v.value}
}

func (v *variable) fill(_ *Interpreter, r Reduction) { v.value = r.Extra }

func init() {
	rebuilders["closure"] = (*Interpreter).rebuildFunction
	rebuilders["method"] = func(_ *Interpreter, r Reduction) value { return &boundMethod{fn: r.Parts[0], self: r.Parts[1]} }
	rebuilders["variable"] = func(i *Interpreter, r Reduction) value { return &variable{i: i, name: r.Name} }
	rebuilders["builtin"] = func(i *Interpreter, r Reduction) (v value) {
		switch module := i.text(r.Parts[0]); {
		case len(r.Parts) > 1:
			v = i.lookUp(r.Parts[1], r.Name)
		case module != "":
			v = i.member(module, r.Name)
		default:
			v = i.predeclared[r.Name]
		}
		if v == nil {
			i.abort("TypeError: the built-in %s can't be stored or sent; wrap it in a lambda", r.Name)
		}
		return v
	}
}
