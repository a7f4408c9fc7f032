package main

import (
	"bytes"
	"fmt"
	"go/format"
	"go/types"
	"maps"
	"slices"
	"strings"
)

// A goWriter writes the dispatchers and the encoders.
type goWriter struct {
	*model
	bytes.Buffer
}

func goCode(m *model) ([]byte, error) {
	g := &goWriter{model: m}
	g.line("%spackage schema", header)
	for _, t := range m.tables {
		if inSchema(t) {
			g.service(t)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(m.decls)) {
		if d := m.decls[name]; inSchema(d) && d.kind != enum {
			g.encoder(d)
		}
	}
	return format.Source(g.Bytes())
}

func (g *goWriter) line(format string, args ...any) { fmt.Fprintf(g, format+"\n", args...) }

func (g *goWriter) service(t table) {
	name := "Serve" + strings.TrimSuffix(t.Name(), "Requests")
	g.line("\n// %s returns the service that h implements.\nfunc %[1]s(h %s) Service {\nverbs := []string{", name, t.Name())
	for _, r := range t.requests {
		g.line("%q,", r.verb)
	}
	g.line("}\nreturn Service{verbs, func(r *Request) (Response, error) {\nswitch r.Verb {")
	for _, r := range t.requests {
		g.line("case %q:\nreturn h.%s(r)", r.verb, r.Name())
	}
	g.line("}\nreturn nil, unknown(r)\n}}\n}")
}

func (g *goWriter) encoder(d *decl) {
	g.line("\nfunc (v *%s) Encode(w *Writer, key string) {", d.Name())
	switch d.kind {
	case union:
		g.line("switch {")
		for _, f := range d.fields {
			g.line("case v.%s != nil:", f.Name())
			g.present("key", "v."+f.Name(), f.Type())
		}
		g.line("default:\nw.Raw(key, \"null\")\n}")
	case tuple:
		g.line("w.Open(key, '[')")
		g.members(d, "v")
		g.line("w.Close(']')")
	default:
		g.line("w.Open(key, '{')")
		g.members(d, "v")
		g.line("w.Close('}')")
	}
	g.line("}")
}

func (g *goWriter) members(d *decl, of string) {
	for _, f := range d.fields {
		expr, key := of+"."+f.Name(), "`\""+f.key+"\":`"
		if d.kind == tuple {
			key = `""`
		}
		switch elem, pointer := deref(f.Type()); {
		case f.Embedded() && pointer:
			g.line("if %s != nil {", expr)
			g.members(g.declOf(elem), expr)
			g.line("}")
		case f.Embedded():
			g.members(g.declOf(elem), expr)
		case f.omit != "":
			g.line("if %s {", isPresent(expr, f))
			g.present(key, expr, f.Type())
			g.line("}")
		default:
			g.value(key, expr, f.Type())
		}
	}
}

// isPresent returns the condition under which a field is not omitted.
func isPresent(expr string, f field) string {
	_, pointer := deref(f.Type())
	switch basic, _ := f.Type().Underlying().(*types.Basic); {
	case basic == nil && (pointer || f.omit == "omitzero"):
		return expr + " != nil"
	case basic == nil || basic.Kind() == types.String:
		return "len(" + expr + ") > 0"
	case basic.Kind() == types.Bool:
		return expr
	}
	return expr + " != 0"
}

// present is like value, for an expression that is not nil.
func (g *goWriter) present(key, expr string, t types.Type) {
	elem, pointer := deref(t)
	if _, isStruct := elem.Underlying().(*types.Struct); pointer && !isStruct {
		expr = "(*" + expr + ")"
	}
	g.value(key, expr, elem)
}

func (g *goWriter) value(key, expr string, t types.Type) {
	helpers := map[string]string{schemaPackage + ".Source": "source", schemaPackage + ".Dictionary": "dictionary", "[]string": "strings"}
	if helper := helpers[t.String()]; helper != "" {
		g.line("w.%s(%s, %s)", helper, key, expr)
		return
	}
	switch u := t.Underlying().(type) {
	case *types.Struct:
		g.line("%s.Encode(w, %s)", expr, key)
	case *types.Pointer:
		g.line("if %s == nil {\nw.Raw(%s, \"null\")\n} else {", expr, key)
		g.present(key, expr, t)
		g.line("}")
	case interface{ Elem() types.Type }:
		index := 'i' + rune(strings.Count(expr, "["))
		g.line("w.Open(%s, '[')\nfor %c := range %s {", key, index, expr)
		g.value(`""`, fmt.Sprintf("%s[%c]", expr, index), u.Elem())
		g.line("}\nw.Close(']')")
	case *types.Basic:
		method, param := "Int", "int64"
		if u.Info()&types.IsInteger == 0 {
			method, param = strings.ToUpper(u.Name()[:1])+u.Name()[1:], u.Name()
		}
		if t.String() != param {
			expr = param + "(" + expr + ")"
		}
		g.line("w.%s(%s, %s)", method, key, expr)
	}
}
