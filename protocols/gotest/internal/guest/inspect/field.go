// Package inspect reads a student's Raft and its RPCs by reflection. It finds fields by names like those in Figure 2 of the paper. A
// guess can be wrong, so package check tests each reading against what the code returns and sends.
package inspect

import (
	"reflect"
	"regexp"
	"slices"
	"strings"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// depthMax is how deep a field may be nested.
const depthMax = 3

// A field is a path through structs and pointers. It is nil if nothing was found.
type field []int

// A candidate is a field with its names in lower case, without underscores, and each after a dot: ".hard.curterm".
type candidate struct {
	field
	name string
	typ  reflect.Type
}

// candidates lists a struct's fields, outermost first.
func candidates(t reflect.Type) []candidate { return candidatesIn(t, reflect.Value{}) }

// candidatesIn also looks into a log that is behind an interface, if it is given a value of the type.
func candidatesIn(t reflect.Type, v reflect.Value) (all []candidate) {
	queue := []candidate{{typ: t}}
	for ; len(queue) > 0; queue = queue[1:] {
		parent := queue[0]
		s := indirect(parent.typ)
		if s.Kind() != reflect.Struct || len(parent.field) == depthMax || parent.field != nil && !isStudents(s, indirect(t)) {
			continue
		}
		for f := range s.Fields() {
			c := candidate{slices.Concat(parent.field, f.Index), parent.name + "." + plain(f.Name), f.Type}
			if f.Type.Kind() == reflect.Interface && logNames.matches("."+plain(f.Name)) {
				if log := c.of(v); log.IsValid() && !log.IsNil() {
					c.typ = log.Elem().Type()
				}
			}
			all, queue = append(all, c), append(queue, c)
		}
	}
	return all
}

// isStudents reports whether a struct is a part of another: not a link back to it, and neither the course's nor the standard library's.
func isStudents(part, whole reflect.Type) bool {
	return part != whole && part.Name() != "Persister" && (part.PkgPath() == "" || strings.HasPrefix(part.PkgPath(), whole.PkgPath()))
}

func plain(name string) string { return strings.ToLower(strings.ReplaceAll(name, "_", "")) }

func indirect(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Pointer {
		return t.Elem()
	}
	return t
}

// A pattern has expressions for a field's name, the likeliest first.
type pattern []*regexp.Regexp

func names(expressions ...string) (p pattern) {
	for _, e := range expressions {
		p = append(p, regexp.MustCompile(e))
	}
	return p
}

func (p pattern) find(among []candidate, fits func(reflect.Type) bool) field {
	for _, expression := range p {
		for _, c := range among {
			if fits(c.typ) && expression.MatchString(c.name) {
				return c.field
			}
		}
	}
	return nil
}

func (p pattern) matches(name string) bool {
	return slices.ContainsFunc(p, func(e *regexp.Regexp) bool { return e.MatchString(name) })
}

// of returns the field of a value, which is not valid if it is behind a nil pointer.
func (f field) of(v reflect.Value) reflect.Value {
	if f == nil {
		return reflect.Value{}
	}
	for _, i := range f {
		if v.Kind() == reflect.Interface {
			v = v.Elem()
		}
		if v = reflect.Indirect(v); v.Kind() != reflect.Struct || i >= v.NumField() {
			return reflect.Value{}
		}
		v = v.Field(i)
	}
	return reflect.Indirect(v)
}

// int reads a field of which isInt is true. Behind a nil pointer, it is -1.
func (f field) int(v reflect.Value) int {
	if f == nil {
		return event.Unknown
	}
	switch v = f.of(v); {
	case !v.IsValid():
		return -1
	case v.Kind() == reflect.Struct:
		return field{v.NumField() - 1}.int(v)
	case v.CanInt():
		return int(v.Int())
	}
	return int(v.Uint())
}

// isInt is true of integers, pointers to them, sync/atomic's integers, and structs that only wrap one.
func isInt(t reflect.Type) bool {
	if t = indirect(t); t.PkgPath() == "sync/atomic" && t.Kind() == reflect.Struct {
		return strings.Contains(t.Name(), "nt32") || strings.Contains(t.Name(), "nt64")
	}
	if t.Kind() == reflect.Struct && t.NumField() == 1 {
		t = t.Field(0).Type
	}
	return reflect.Int <= t.Kind() && t.Kind() <= reflect.Uint64
}

func isBool(t reflect.Type) bool { return t.Kind() == reflect.Bool }
