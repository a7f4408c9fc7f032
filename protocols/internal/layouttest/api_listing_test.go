package layouttest

import (
	"crypto/sha256"
	"fmt"
	"go/types"
	"slices"
	"strings"
)

// A lister describes an API as lines "PACKAGE KIND NAME DETAILS". A compatible change only adds lines, so they have no names of
// parameters, and each field and method has its own.
type lister struct {
	lines   map[string]bool
	names   map[*types.TypeName]*types.TypeName // the name under which a type is listed
	pending []*types.Named                      // types that have a name, but no lines yet
	in      *types.Package                      // of the line being written
}

// listAPI returns the sorted lines for the exported names of packages, and for the unexported and internal types that they expose.
// A type keeps the name under which released lists it, even if that name has become an alias.
func listAPI(packages []*types.Package, released map[string]bool) []string {
	l := &lister{lines: map[string]bool{}, names: map[*types.TypeName]*types.TypeName{}}
	var exported []types.Object
	for _, p := range packages {
		for _, name := range p.Scope().Names() {
			if o := p.Scope().Lookup(name); o.Exported() {
				exported = append(exported, o)
			}
		}
	}
	l.nameTypes(exported, released)
	for _, o := range exported {
		l.object(o)
	}
	for i := 0; i < len(l.pending); i++ {
		l.definition(l.pending[i])
	}
	return sortedKeys(l.lines)
}

func folderOf(p *types.Package) string { return strings.TrimPrefix(p.Path(), modulePrefix) }

// nameTypes gives each type its released name, or else its declared one if that is public, or else its first public alias.
func (l *lister) nameTypes(exported []types.Object, released map[string]bool) {
	for _, prefer := range []func(*types.TypeName) bool{
		func(o *types.TypeName) bool { return released[folderOf(o.Pkg())+" type "+o.Name()] },
		func(o *types.TypeName) bool { return !o.IsAlias() },
		func(*types.TypeName) bool { return true },
	} {
		for _, o := range exported {
			name, isType := o.(*types.TypeName)
			named, isNamed := types.Unalias(o.Type()).(*types.Named)
			if isType && isNamed && named == named.Origin() && inModule(named.Obj()) && prefer(name) {
				l.nameOf(named, name)
			}
		}
	}
}

// nameOf returns the name under which a type is listed. If it has none yet, it gets the given one.
func (l *lister) nameOf(t *types.Named, name *types.TypeName) *types.TypeName {
	if l.names[t.Obj()] == nil {
		l.names[t.Obj()], l.pending = name, append(l.pending, t)
	}
	return l.names[t.Obj()]
}

func (l *lister) add(format string, args ...any) {
	l.lines[folderOf(l.in)+" "+fmt.Sprintf(format, args...)] = true
}

// valueMax is the length above which a constant's value is listed by its hash.
const valueMax = 80

func (l *lister) object(o types.Object) {
	l.in = o.Pkg()
	switch o := o.(type) {
	case *types.Const:
		value := o.Val().ExactString()
		if len(value) > valueMax {
			value = fmt.Sprintf("sha256:%.8x", sha256.Sum256([]byte(value)))
		}
		l.add("const %s %s = %s", o.Name(), l.text(o.Type()), value)
	case *types.Var:
		l.add("var %s %s", o.Name(), l.text(o.Type()))
	case *types.Func:
		l.add("func %s%s%s", o.Name(), l.typeParams(o.Signature().TypeParams()), l.signature(o.Signature()))
	case *types.TypeName:
		if named, ok := types.Unalias(o.Type()).(*types.Named); !ok || l.names[named.Obj()] != o {
			l.add("alias %s = %s", o.Name(), l.text(o.Type()))
		}
	}
}

// definition lists a type with its fields and methods.
func (l *lister) definition(t *types.Named) {
	name := l.names[t.Obj()].Name()
	l.in = l.names[t.Obj()].Pkg()
	l.add("type %s", name)
	head := "type " + name + l.typeParams(t.TypeParams())
	switch u := t.Underlying().(type) {
	case *types.Interface:
		l.add("%s %s", head, l.interfaceOf(u, func(m *types.Func) string { return m.Name() }))
		for m := range u.Methods() {
			if m.Exported() {
				l.add("method %s.%s%s", name, m.Name(), l.signature(m.Signature()))
			}
		}
		return
	case *types.Struct:
		l.add("%s struct", head)
		l.fields(t, name, u, map[*types.Struct]bool{})
		if types.Comparable(t) {
			l.add("%s is comparable", head)
		}
	default:
		l.add("%s %s", head, l.text(u))
	}
	onValue := types.NewMethodSet(t)
	for selected := range types.NewMethodSet(types.NewPointer(t)).Methods() {
		m := selected.Obj()
		if !m.Exported() || !inModule(m) { // another module's methods come with the embedded field, and change with its version
			continue
		}
		l.add("method %s.%s%s", name, m.Name(), l.signature(selected.Type().(*types.Signature)))
		if onValue.Lookup(nil, m.Name()) != nil {
			l.add("method %s.%s has a value receiver", name, m.Name())
		}
	}
}

// fields lists the fields of s that can be selected on t, which is s or embeds it.
func (l *lister) fields(t *types.Named, name string, s *types.Struct, seen map[*types.Struct]bool) {
	if seen[s] {
		return
	}
	seen[s] = true
	for f := range s.Fields() {
		if found, path, _ := types.LookupFieldOrMethod(t, true, nil, f.Name()); f.Exported() && inModule(f) && found == f {
			how := ""
			if len(path) > 1 {
				how = " promoted" // a composite literal cannot set it
			} else if f.Embedded() {
				how = " embedded"
			}
			l.add("field %s.%s %s%s", name, f.Name(), l.text(f.Type()), how)
		}
		inner := f.Type()
		if p, ok := types.Unalias(inner).(*types.Pointer); ok {
			inner = p.Elem()
		}
		if inner, ok := inner.Underlying().(*types.Struct); ok && f.Embedded() && !f.Exported() { // an exported one has its own lines
			l.fields(t, name, inner, seen)
		}
	}
}

// interfaceOf writes an interface with all its methods, so that a new one changes the text.
func (l *lister) interfaceOf(t *types.Interface, method func(*types.Func) string) string {
	var parts []string
	for m := range t.Methods() {
		if !m.Exported() {
			return "interface with unexported methods" // only this module implements it, so it can grow
		}
		parts = append(parts, method(m))
	}
	if !t.IsMethodSet() {
		for embedded := range t.EmbeddedTypes() {
			parts = append(parts, l.text(embedded))
		}
	}
	if len(parts) == 0 {
		return "any"
	}
	slices.Sort(parts)
	return "interface{" + strings.Join(parts, "; ") + "}"
}

// text writes a type. It resolves this module's aliases but not those of others, which may differ between their versions.
func (l *lister) text(t types.Type) string {
	switch t := t.(type) {
	case *types.Alias:
		if inModule(t.Obj()) {
			return l.text(t.Rhs())
		}
		return l.qualified(t.Obj(), t.TypeArgs())
	case *types.Named:
		if inModule(t.Obj()) {
			return l.qualified(l.nameOf(t.Origin(), t.Obj()), t.TypeArgs())
		}
		return l.qualified(t.Obj(), t.TypeArgs())
	case *types.Basic:
		return types.Typ[t.Kind()].Name() // byte is uint8
	case *types.TypeParam:
		return fmt.Sprint("$", t.Index())
	case *types.Pointer:
		return "*" + l.text(t.Elem())
	case *types.Slice:
		return "[]" + l.text(t.Elem())
	case *types.Array:
		return fmt.Sprintf("[%d]%s", t.Len(), l.text(t.Elem()))
	case *types.Map:
		return "map[" + l.text(t.Key()) + "]" + l.text(t.Elem())
	case *types.Chan:
		return [...]string{types.SendRecv: "chan ", types.SendOnly: "chan<- ", types.RecvOnly: "<-chan "}[t.Dir()] + l.text(t.Elem())
	case *types.Signature:
		return "func" + l.signature(t)
	case *types.Interface:
		return l.interfaceOf(t, func(m *types.Func) string { return m.Name() + l.signature(m.Signature()) })
	case *types.Struct:
		return "struct{" + join(t.NumFields(), "; ", func(i int) string { return t.Field(i).Name() + " " + l.text(t.Field(i).Type()) }) + "}"
	case *types.Union:
		return join(t.Len(), " | ", func(i int) string {
			if t.Term(i).Tilde() {
				return "~" + l.text(t.Term(i).Type())
			}
			return l.text(t.Term(i).Type())
		})
	}
	panic(fmt.Sprintf("unknown kind of type %T", t))
}

func (l *lister) qualified(o *types.TypeName, args *types.TypeList) string {
	name := o.Name()
	if o.Pkg() != nil && o.Pkg() != l.in {
		name = folderOf(o.Pkg()) + "." + name
	}
	if args.Len() > 0 {
		name += "[" + join(args.Len(), ", ", func(i int) string { return l.text(args.At(i)) }) + "]"
	}
	return name
}

func (l *lister) typeParams(params *types.TypeParamList) string {
	if params.Len() == 0 {
		return ""
	}
	return "[" + join(params.Len(), ", ", func(i int) string { return l.text(params.At(i)) + " " + l.text(params.At(i).Constraint()) }) + "]"
}

func (l *lister) signature(s *types.Signature) string {
	params := join(s.Params().Len(), ", ", func(i int) string {
		text := l.text(s.Params().At(i).Type())
		if s.Variadic() && i == s.Params().Len()-1 {
			return "..." + strings.TrimPrefix(text, "[]")
		}
		return text
	})
	results := join(s.Results().Len(), ", ", func(i int) string { return l.text(s.Results().At(i).Type()) })
	if s.Results().Len() > 1 {
		results = "(" + results + ")"
	}
	return strings.TrimSpace("(" + params + ") " + results)
}

func join(n int, separator string, item func(int) string) string {
	items := make([]string, n)
	for i := range items {
		items[i] = item(i)
	}
	return strings.Join(items, separator)
}
