package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

// A model is the tables, and all types that their responses use.
type model struct {
	tables []table
	decls  map[string]*decl // by name, which is unique because TypeScript gets them all in one file

	roomlog, wire *packages.Package // the sources of a room's entries and frames

	root   string // the repository's folder
	loaded loadedPackages

	// standardJSON says that encoding/json writes the types, so that they can have floats, maps and interfaces. Their
	// members are readonly in TypeScript. A slice or map that is not omitted must never be nil, which would be null.
	standardJSON bool

	fset *token.FileSet
	docs map[token.Pos]string
	errs []error
}

type table struct {
	*types.TypeName
	requests []request
}

type request struct {
	*types.Func
	verb     string
	response types.Type
}

type kind int

const (
	object kind = iota
	tuple
	union
	enum
)

// A decl is a struct, or a string type that has constants.
type decl struct {
	*types.TypeName
	kind   kind
	fields []field
	values []string // of an enum
}

type field struct {
	*types.Var
	key      string
	omit     string // omitempty, omitzero or empty
	optional bool   // in TypeScript
	oneof    []string
}

func newModel(fset *token.FileSet, files []*ast.File, packages ...*types.Package) (*model, error) {
	m := &model{decls: map[string]*decl{}, fset: fset, docs: comments(files)}
	for _, p := range packages {
		for _, name := range p.Scope().Names() {
			t, ok := p.Scope().Lookup(name).(*types.TypeName)
			if ok && strings.HasSuffix(name, "Requests") && types.IsInterface(t.Type()) {
				m.addTable(t)
			} else if ok && name == "Failure" { // the response to any request that fails
				m.addType(t.Type(), t)
			}
		}
	}
	return m, errors.Join(m.errs...)
}

// inSchema reports whether a declaration is in package schema, and so gets Go code.
func inSchema(o types.Object) bool { return o.Pkg().Path() == schemaPackage }

// is reports whether t is the type of that name in package schema.
func is(t types.Type, name string) bool { return t.String() == schemaPackage+"."+name }

func deref(t types.Type) (elem types.Type, pointer bool) {
	if p, ok := t.(*types.Pointer); ok {
		return p.Elem(), true
	}
	return t, false
}

// declOf returns nil if t has no declaration in the model.
func (m *model) declOf(t types.Type) *decl {
	if named, ok := t.(*types.Named); ok {
		if d := m.decls[named.Obj().Name()]; d != nil && d.TypeName == named.Obj() {
			return d
		}
	}
	return nil
}

func (m *model) errorf(at types.Object, format string, args ...any) {
	m.errs = append(m.errs, fmt.Errorf("%s: %s: %s", m.fset.Position(at.Pos()), at.Name(), fmt.Sprintf(format, args...)))
}

func (m *model) addTable(name *types.TypeName) {
	t := table{TypeName: name}
	for method := range name.Type().Underlying().(*types.Interface).Methods() {
		results := method.Signature().Results()
		if results.Len() != 2 || method.Signature().Params().Len() != 1 {
			m.errorf(method, "expected the signature (*Request) (*RESPONSE, error)")
			continue
		}
		response, pointer := deref(results.At(0).Type())
		if _, ok := response.Underlying().(*types.Struct); !ok || !pointer {
			m.errorf(method, "the response must be a pointer to a declared struct, not %s", results.At(0).Type())
			continue
		}
		verb := strings.ToLower(method.Name())
		if !strings.HasPrefix(m.docs[method.Pos()], verb) {
			m.errorf(method, "expected a comment that begins with the request's syntax: // %s ARGS", verb)
		}
		m.addType(response, method)
		t.requests = append(t.requests, request{method, verb, response})
	}
	m.tables = append(m.tables, t)
}

// addType checks a type that a field or method uses, and adds the declarations that it needs.
func (m *model) addType(t types.Type, user types.Object) {
	if is(t, "Dictionary") {
		return
	}
	if name := t.String(); name == "quorumlab/protocols/engine.NodeID" || name == "quorumlab/protocols/sim.MsgID" {
		m.errorf(user, "%s would encode as a number; use a string, from its String method", name)
	}
	if m.standardJSON && m.addStandardType(t, user) {
		return
	}
	named, _ := t.(*types.Named)
	switch u := t.Underlying().(type) {
	case *types.Pointer, *types.Slice, *types.Array:
		m.addType(u.(interface{ Elem() types.Type }).Elem(), user)
		return
	case *types.Basic:
		if named != nil && u.Kind() == types.String {
			m.addEnum(named)
		}
		if u.Info()&(types.IsString|types.IsInteger|types.IsBoolean) != 0 {
			return
		}
	case *types.Struct:
		if named != nil && (inSchema(named.Obj()) || !inSchema(user)) {
			m.addStruct(named.Obj(), u)
			return
		}
	}
	m.errorf(user, "cannot encode %s; use a string, an integer, a bool, or a named struct of this package", t)
}

// addStandardType is addType for what only encoding/json can write. It reports whether t is such a type.
func (m *model) addStandardType(t types.Type, user types.Object) bool {
	switch u := t.(type) {
	case *types.Map:
		m.addType(u.Elem(), user)
		return true
	case *types.Basic:
		return u.Info()&types.IsFloat != 0
	case *types.Struct:
		return u.NumFields() == 0
	}
	return t.String() == "any"
}

// declare adds a declaration, and reports whether it is new.
func (m *model) declare(d *decl) bool {
	other := m.decls[d.Name()]
	if other == nil {
		m.decls[d.Name()] = d
	} else if other.TypeName != d.TypeName {
		m.errorf(d, "%s would have the same name in TypeScript", other.Type())
	}
	return other == nil
}

func (m *model) addEnum(t *types.Named) {
	var values []string
	scope := t.Obj().Pkg().Scope()
	for _, name := range scope.Names() {
		if c, ok := scope.Lookup(name).(*types.Const); ok && c.Type() == t {
			values = append(values, constant.StringVal(c.Val()))
		}
	}
	if slices.Sort(values); len(values) > 0 {
		m.declare(&decl{TypeName: t.Obj(), kind: enum, values: slices.Compact(values)})
	}
}

var jsonTag = regexp.MustCompile(`^([a-zA-Z]\w*)(?:,(omitempty|omitzero))?$`)

func (m *model) addStruct(name *types.TypeName, s *types.Struct) {
	d := &decl{TypeName: name}
	if !m.declare(d) {
		return
	}
	for i := range s.NumFields() {
		v, tag := s.Field(i), reflect.StructTag(s.Tag(i))
		switch {
		case is(v.Type(), "tuple"):
			d.kind = tuple
		case is(v.Type(), "union"):
			d.kind = union
		case tag.Get("json") != "-" && (v.Exported() || inSchema(v)):
			m.addType(v.Type(), v)
			d.fields = append(d.fields, m.fieldOf(d, v, tag))
		}
	}
}

func (m *model) fieldOf(d *decl, v *types.Var, tag reflect.StructTag) field {
	f := field{Var: v}
	elem, pointer := deref(v.Type())
	_, isStruct := elem.Underlying().(*types.Struct)
	match := jsonTag.FindStringSubmatch(tag.Get("json"))
	switch {
	case d.kind == union:
		if !pointer {
			m.errorf(v, "a field of a union must be a pointer")
		}
	case v.Embedded():
		if !isStruct || tag != "" {
			m.errorf(v, "an embedded field must be a struct without a tag")
		}
	case match == nil:
		m.errorf(v, "expected a tag such as `json:\"name\"` or `json:\"name,omitempty\"`")
	case match[2] != "" && isStruct && !pointer && !(m.standardJSON && match[2] == "omitzero"):
		m.errorf(v, "a struct that can be absent must be a pointer")
	case slices.ContainsFunc(d.fields, func(other field) bool { return other.key == match[1] }):
		m.errorf(v, "%s already has a member %q", d.Name(), match[1])
	default:
		f.key, f.omit, f.optional = match[1], match[2], match[2] != "" || tag.Get("ts") == "optional"
	}
	for _, word := range strings.Fields(tag.Get("oneof")) {
		f.oneof = append(f.oneof, strings.TrimPrefix(word, "-"))
	}
	return f
}
