package composed

import (
	"strings"

	"quorumlab/protocols/compose/edit"
	"quorumlab/wasm/bridge"
)

// describe answers `describe`, whose body is a system's text. web/src/design/description.ts has the type of the response.
func describe(_ []string, text string) ([]byte, error) {
	v, err := edit.Describe(text)
	if err != nil {
		return nil, err
	}
	return pairs(
		"components", listOf(v.Components, func(c edit.Component) any {
			return pairs("name", c.Name, "role", c.Role, "title", c.Title, "engine", c.Engine, "help", c.Help, "line", int64(c.Line),
				"machines", listOf(c.Machines, asString), "settings", listOf(c.Settings, settingOf), "remove", c.Remove,
				"summary", c.Summary, "position", orNull(c.Position, pointOf), "handlers", listOf(c.Handlers, handlerOf),
				"placement", listOf(c.Placement, settingOf), "faults", listOf(c.Faults, faultOf), "rename", c.Rename, "addRoute", c.AddRoute)
		}),
		"connections", listOf(v.Connections, func(c edit.Connection) any {
			return pairs("from", c.From, "to", c.To, "title", c.Title, "line", int64(c.Line), "settings", listOf(c.Settings, settingOf), "remove", c.Remove,
				"also", listOf(c.Also, asString), "id", c.ID, "via", c.Via, "handler", c.Handler, "label", c.Label, "detail", c.Detail, "order", int64(c.Order))
		}),
		"offers", listOf(v.Offers, func(o edit.Offer) any {
			return pairs("from", o.From, "to", o.To, "title", o.Title, "help", o.Help, "gesture", o.Gesture, "handler", o.Handler)
		}),
		"loads", listOf(v.Loads, func(l edit.Load) any {
			return pairs("visitors", l.Visitors, "route", l.Route, "title", l.Title, "settings", listOf(l.Settings, settingOf),
				"start", int64(l.Start), "end", int64(l.End), "rate", int64(l.Rate))
		}),
		"incidents", listOf(v.Incidents, func(in edit.Incident) any {
			return pairs("title", in.Title, "machine", in.Machine, "remove", in.Remove, "line", int64(in.Lines[0]), "label", in.Label, "box", in.Box,
				"start", int64(in.Start), "end", int64(in.End), "move", in.Move)
		}),
		"targets", listOf(v.Targets, func(t edit.Target) any {
			return pairs("line", int64(t.Line), "goal", t.Goal, "title", t.Title, "bound", orNull(t.Bound, settingOf))
		}),
		"regions", listOf(v.Regions, func(r edit.Region) any { return pairs("name", r.Name, "machines", listOf(r.Machines, asString)) }),
		"notes", listOf(v.Notes, func(n edit.Note) any {
			return pairs("name", n.Name, "text", n.Text, "position", orNull(n.Position, pointOf), "rewrite", n.Rewrite, "remove", n.Remove)
		}),
		"title", v.Title, "run", v.Run, "end", int64(v.End), "audited", v.Audited,
		"next", pairs("text", v.Next.Text, "label", v.Next.Label, "gesture", v.Next.Gesture, "box", v.Next.Box, "optional", v.Next.Optional),
	).Members(), nil
}

// applyGesture answers `edit`, whose body is a gesture on one line, and then a system's text.
func applyGesture(_ []string, body string) ([]byte, error) {
	gesture, text, _ := strings.Cut(body, "\n")
	r, err := edit.Apply(text, gesture)
	if err != nil {
		return nil, err
	}
	return pairs("text", r.Text, "added", r.Added).Members(), nil
}

func settingOf(s edit.Setting) any {
	return pairs("name", s.Name, "help", s.Help, "value", s.Value, "default", s.Default, "type", s.Type, "min", s.Min, "max", s.Max,
		"choices", listOf(s.Choices, asString), "main", s.Main, "bug", s.Bug, "initial", s.Initial, "gesture", s.Gesture)
}

func pointOf(p edit.Point) any { return pairs("x", int64(p.X), "y", int64(p.Y)) }

func faultOf(f edit.Fault) any {
	return pairs("kind", f.Kind, "title", f.Title, "help", f.Help, "whole", f.Whole, "gesture", f.Gesture)
}

func handlerOf(h edit.Handler) any {
	return pairs("name", h.Name, "title", h.Title, "settings", listOf(h.Settings, settingOf), "remove", h.Remove,
		"statements", listOf(h.Statements, func(s edit.Statement) any {
			return pairs("line", int64(s.Line), "depth", int64(s.Depth), "text", s.Text, "up", s.Up, "down", s.Down, "remove", s.Remove)
		}))
}

func orNull[T any](one *T, encode func(T) any) any {
	if one == nil {
		return []byte("null")
	}
	return encode(*one)
}

// pairs makes an object of alternating names and values.
func pairs(all ...any) (o bridge.Object) {
	for i := 0; i < len(all); i += 2 {
		o = append(o, bridge.Member{Name: all[i].(string), Value: all[i+1]})
	}
	return o
}

func listOf[T any](all []T, encode func(T) any) bridge.List {
	list := make(bridge.List, len(all))
	for i, one := range all {
		list[i] = encode(one)
	}
	return list
}

func asString(s string) any { return s }
