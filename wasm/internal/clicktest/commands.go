package clicktest

import (
	"reflect"
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
)

// command fills in the form of a node's command. It returns no command if no node takes any.
func (v *Visit) command() (to engine.NodeID, words string) {
	commandsOf := func(id engine.NodeID) []any {
		node, _ := v.world.Node(id)
		return node.Role.Commands
	}
	to = pick(v, v.world.Snapshot(nil).Select(func(m engine.Member) bool { return len(commandsOf(m.ID)) > 0 })...)
	if to == 0 {
		return 0, ""
	}
	form := pick(v, commandsOf(to)...)
	fields, _ := engine.Describe(form) // the protocol's own tests refuse a form without a description
	words = engine.Hyphens(engine.KindOf(form))
	for _, f := range fields {
		value, needed := v.valueFor(f), f.Required || f.Arg && !f.Optional
		used := v.usedValues(func(in any, other engine.Field) bool {
			return engine.SameType(in, form) && other.Name == f.Name || value == "" && other.Type == f.Type
		})
		if !needed && len(used) == 0 && v.oneIn(2) {
			continue
		}
		if len(used) > 0 && (value == "" || !v.oneIn(4)) {
			value = pick(v, used...)
		}
		switch {
		case value == "":
		case f.Arg:
			words += " " + engine.Quote(value)
		default:
			words += " " + f.Name + "=" + engine.Quote(value)
		}
	}
	return to, words
}

// usedValues returns what the first and the latest operations have in some fields, such as the keys that the sandbox's load writes.
func (v *Visit) usedValues(fits func(in any, f engine.Field) bool) (values []string) {
	ops := v.world.Ops()
	for _, op := range slices.Concat(ops[:min(3, len(ops))], ops[max(0, len(ops)-10):]) {
		fields, _ := engine.Describe(op.In)
		for i, f := range fields {
			if fits(op.In, f) && !engine.IsZero(reflect.ValueOf(op.In).Field(i)) {
				values = append(values, f.Value)
			}
		}
	}
	return values
}

// valueFor makes up a value of a field's type. It returns "" for a type with a syntax of its own.
func (v *Visit) valueFor(f engine.Field) string {
	if len(f.OneOf) > 0 {
		return pick(v, f.OneOf...)
	}
	switch f.Type {
	case "node", "list of node":
		return pick(v, v.targets()...).String()
	case "string", "list of string":
		return pick(v, "x", "y")
	case "int", "list of int":
		least, _ := strconv.Atoi(f.Min)
		return strconv.Itoa(max(0, least) + v.random.IntN(4))
	case "bool":
		return "true"
	case "share":
		return "50%"
	case "duration", "distribution":
		return v.while()
	}
	return ""
}
