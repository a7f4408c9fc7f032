package main

import (
	"bytes"
	"cmp"
	"fmt"
	"go/types"
	"maps"
	"slices"
	"strings"
)

// A tsWriter writes the types. A table becomes an interface that maps each verb to its response, which web/src/base/bridge/ask.ts uses.
type tsWriter struct {
	*model
	bytes.Buffer
}

func typeScript(m *model) []byte {
	w := &tsWriter{model: m}
	w.WriteString(header)
	for _, t := range m.tables {
		w.comment("", t)
		fmt.Fprintf(w, "export interface %s {\n", t.Name())
		for _, r := range t.requests {
			w.comment("  ", r)
			fmt.Fprintf(w, "  %s: %s;\n", r.verb, m.tsType(r.response, nil))
		}
		w.WriteString("}\n\n")
	}
	return w.finish()
}

// finish writes the declarations, and returns the file.
func (w *tsWriter) finish() []byte {
	for _, name := range slices.Sorted(maps.Keys(w.decls)) {
		w.decl(w.decls[name])
	}
	return bytes.TrimSuffix(w.Bytes(), []byte("\n"))
}

func (w *tsWriter) comment(indent string, of types.Object) {
	doc := strings.ReplaceAll(w.docs[of.Pos()], "*/", "* /")
	if strings.Contains(doc, "\n") {
		fmt.Fprintf(w, "%s/**\n", indent)
		for line := range strings.Lines(doc) {
			fmt.Fprintf(w, "%s %s\n", indent, strings.TrimSpace("* "+line))
		}
		fmt.Fprintf(w, "%s */\n", indent)
	} else if doc != "" {
		fmt.Fprintf(w, "%s/** %s */\n", indent, doc)
	}
}

func (w *tsWriter) decl(d *decl) {
	if d.kind != enum { // or rewording a comment in the kernel would make this file stale
		w.comment("", d)
	}
	if alias := w.tsAlias(d); alias != "" {
		fmt.Fprintf(w, "export type %s = %s;\n\n", d.Name(), alias)
		return
	}
	fmt.Fprintf(w, "export interface %s", d.Name())
	separator := " extends"
	for _, f := range d.fields {
		if f.Embedded() {
			fmt.Fprintf(w, "%s %s", separator, w.tsMember(f))
			separator = ","
		}
	}
	w.WriteString(" {\n")
	for _, f := range d.fields {
		if !f.Embedded() {
			w.comment("  ", f)
			fmt.Fprintf(w, "  %s%s;\n", w.readonly(), w.tsMember(f))
		}
	}
	w.WriteString("}\n\n")
}

func (m *model) readonly() string {
	if m.standardJSON {
		return "readonly "
	}
	return ""
}

// tsAlias returns a declaration's type, or "" if that is an interface.
func (m *model) tsAlias(d *decl) string {
	var parts []string
	switch {
	case d.kind == enum:
		return literals(d.values)
	case d.kind == tuple:
		for _, f := range d.fields {
			parts = append(parts, m.tsMember(f))
		}
		return "readonly [" + strings.Join(parts, ", ") + "]"
	case d.kind == union:
		for _, f := range d.fields {
			elem, _ := deref(f.Type())
			parts = append(parts, m.tsType(elem, nil))
		}
		return strings.Join(parts, " | ")
	case len(d.fields) == 0:
		return "Record<never, never>"
	}
	return ""
}

// tsMember returns "name: type", or for an embedded field the type to extend.
func (m *model) tsMember(f field) string {
	switch elem, pointer := deref(f.Type()); {
	case f.Embedded() && pointer:
		return "Partial<" + m.tsType(elem, nil) + ">"
	case f.Embedded():
		return m.tsType(elem, nil)
	case f.omit != "":
		return f.key + "?: " + m.tsType(elem, f.oneof)
	case f.optional:
		return f.key + "?: " + m.tsType(f.Type(), f.oneof)
	}
	return f.key + ": " + m.tsType(f.Type(), f.oneof)
}

func (m *model) tsType(t types.Type, oneof []string) string {
	if d := m.declOf(t); d != nil && oneof == nil {
		return d.Name()
	}
	if is(t, "Dictionary") {
		return "Record<string, string>"
	}
	switch u := t.Underlying().(type) {
	case *types.Pointer:
		return m.tsType(u.Elem(), oneof) + " | null"
	case *types.Array:
		return "[" + strings.Join(slices.Repeat([]string{m.tsType(u.Elem(), oneof)}, int(u.Len())), ", ") + "]"
	case *types.Slice:
		elem := m.tsType(u.Elem(), oneof)
		if strings.Contains(elem, "|") || strings.HasPrefix(elem, "readonly ") {
			elem = "(" + elem + ")"
		}
		return m.readonly() + elem + "[]"
	case *types.Map:
		return "Readonly<Record<string, " + m.tsType(u.Elem(), oneof) + ">>"
	case *types.Struct: // one with fields has a declaration
		return "Record<never, never>"
	case *types.Interface: // its tag oneof lists types instead of values
		return cmp.Or(strings.Join(oneof, " | "), "unknown")
	case *types.Basic:
		if u.Info()&types.IsNumeric != 0 {
			return "number"
		} else if u.Kind() == types.Bool {
			return "boolean"
		}
	}
	if oneof != nil {
		return literals(oneof)
	}
	return "string"
}

func literals(values []string) string { return `"` + strings.Join(values, `" | "`) + `"` }
