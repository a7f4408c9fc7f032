package interp

import (
	"slices"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

// matchesItself lists the types whose one positional pattern, as in int(n), gets the whole subject.
var matchesItself = []string{"bool", "dict", "float", "frozenset", "int", "list", "set", "str", "tuple"}

func init() {
	functions.define(python.HelperMatchSequence+" subject length star", func(i *Interpreter, a arguments) value {
		sequence, ok := Plain(a[0]).(starlark.Indexable)
		if !ok || is[starlark.String](sequence) {
			return starlark.None
		}
		star, extra := i.size(a[2]), sequence.Len()-i.size(a[1])
		if star < 0 && extra != 0 || extra < -1 {
			return starlark.None
		}
		parts := i.elements(sequence)
		if end := star + extra + 1; star >= 0 {
			parts = slices.Concat(parts[:star], []value{starlark.NewList(parts[star:end:end])}, parts[end:])
		}
		return starlark.Tuple(parts)
	})
	functions.define(python.HelperMatchMapping+" subject keys rest", func(i *Interpreter, a arguments) value {
		d, ok := asDict(Plain(a[0]))
		if !ok {
			return starlark.None
		}
		var parts starlark.Tuple
		keys := a[1].(starlark.Tuple)
		for _, key := range keys {
			v := i.get(d, key)
			if v == nil {
				return starlark.None
			}
			parts = append(parts, v)
		}
		if len(keys) > 1 && i.newSet(keys).Len() < len(keys) {
			i.valueError("mapping pattern checks duplicate key")
		}
		if truth(a[2]) {
			rest := i.update(i.newDict(), d)
			for _, key := range keys {
				i.remove(rest, key)
			}
			parts = append(parts, rest)
		}
		return parts
	})
	functions.define(python.HelperMatchClass+" subject class positional names", func(i *Interpreter, a arguments) value {
		return i.matchClass(a[0], a[1], i.size(a[2]), a[3].(starlark.Tuple))
	})
}

func (i *Interpreter) matchClass(subject, class value, positional int, names starlark.Tuple) value {
	if is[starlark.Tuple](class) {
		i.typeError("called match pattern must be a type")
	}
	if !i.isInstance(subject, class, 0) {
		return starlark.None
	}
	var parts starlark.Tuple
	if positional > 0 {
		name := i.text(i.attribute(class, "__name__"))
		declared := i.lookUp(class, "__match_args__")
		args, ok := or(declared, starlark.Tuple{}).(starlark.Tuple)
		if !ok {
			i.typeError("%s.__match_args__ must be a tuple (got %s)", name, TypeName(declared))
		}
		allowed := len(args)
		if declared == nil && slices.ContainsFunc(matchesItself, func(t string) bool { return isInstance(subject, t) }) {
			parts, allowed = starlark.Tuple{subject}, 1
		}
		if positional > allowed {
			i.typeError("%s() accepts %s (%d given)", name, plural(allowed, "positional sub-pattern"), positional)
		}
		names = slices.Concat(args[:positional-len(parts)], names)
	}
	for n, name := range names {
		i.charge(1 + n)
		attribute := i.scanned(name)
		if slices.Contains(names[:n], name) {
			i.typeError("%s() got multiple sub-patterns for attribute '%s'", TypeName(subject), attribute)
		}
		v := i.optionalAttribute(subject, attribute)
		if v == nil {
			return starlark.None
		}
		parts = append(parts, v)
	}
	return parts
}
