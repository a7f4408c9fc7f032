package program

import (
	"cmp"
	"slices"
	"strings"

	"go.starlark.net/syntax"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/internal/python"
	"quorumlab/protocols/script/internal/record"
)

// scan walks the code for what no signature declares: statuses, the use of agree and now, and messages or timers that nothing
// handles.
func (p *Program) scan() (err error) {
	for _, c := range p.Roles {
		p.addStatus(c.RoleName())
		p.scanStatuses(c)
	}
	for _, tree := range p.trees {
		for _, t := range tree.Classes {
			for _, a := range slices.Concat(t.Attributes, t.Computed) {
				if !t.Node && shapeOf(a.Name) != "" { // a member of an enum
					p.addMember(tree, t.Name, a.Name)
				}
			}
		}
		shown := map[*syntax.Ident]bool{}
		syntax.Walk(tree.File, func(n syntax.Node) bool {
			switch x := n.(type) {
			case *syntax.Ident:
				if !shown[x] {
					p.scanName(predeclared(x))
				}
			case *syntax.Literal:
				if s, _ := x.Value.(string); shapeOf(s) != "" { // it may reach self.status through a variable
					p.addStatus(s)
				}
			case *syntax.CallExpr:
				err = cmp.Or(err, p.scanCall(x))
				if nameOf(x.Fn) == "print" {
					markShownTimes(x.Args, shown)
				}
			}
			return true
		})
	}
	return err
}

func nameOf(e syntax.Expr) string {
	if id, ok := e.(*syntax.Ident); ok {
		return id.Name
	}
	return ""
}

// markShownTimes marks the calls of now whose value only reaches the text that print's arguments make.
func markShownTimes(args []syntax.Expr, shown map[*syntax.Ident]bool) {
	for _, arg := range args {
		switch e := arg.(type) {
		case *syntax.ListExpr:
			markShownTimes(e.List, shown)
		case *syntax.TupleExpr:
			markShownTimes(e.List, shown)
		case *syntax.BinaryExpr:
			if e.Op != syntax.AND && e.Op != syntax.OR {
				markShownTimes([]syntax.Expr{e.X, e.Y}, shown)
			}
		case *syntax.CallExpr:
			method, _ := e.Fn.(*syntax.DotExpr)
			switch name := nameOf(e.Fn); {
			case name == "now":
				shown[e.Fn.(*syntax.Ident)] = true
			case slices.Contains([]string{python.HelperJoin, python.HelperFormat, "str", "round", "int"}, name), method != nil && method.Name.Name == "format":
				markShownTimes(e.Args, shown)
			}
		}
	}
}

func (p *Program) scanName(name string) {
	switch d := p.Protocol; name {
	case "now":
		d.Assumes.ReadsClock = true
	case "agree":
		d.Monitors = []engine.Monitor{{Name: "agreement", Title: "Nodes agree, and a decided value never changes",
			New: func() engine.Observer { return &record.Agreement{} }}}
	}
}

// scanCall rejects a literal kind that no class handles.
func (p *Program) scanCall(call *syntax.CallExpr) error {
	prefix, arg, what := OnTimer, 0, "timer"
	switch predeclared(call.Fn) {
	case "send":
		prefix, arg, what = OnMessage, 1, "message"
	case "set_timer", "cancel_timer":
	default:
		return nil
	}
	if len(call.Args) <= arg {
		return nil
	}
	literal, _ := python.Literal(call.Args[arg])
	kind, ok := literal.(string)
	if !ok || p.firstHandler(prefix+kind) != nil {
		return nil
	}
	var known []string
	for _, c := range p.Roles {
		known = append(known, c.Kinds(prefix)...)
	}
	start, _ := call.Span()
	hint := engine.DidYouMean(kind, known)
	for _, t := range p.trees[0].Classes {
		if i := slices.IndexFunc(t.Methods, func(f *python.Function) bool { return f.Name == prefix+kind }); i >= 0 && t.Node {
			return ErrorAt(t.Methods[i].Line, "a message handler receives the sender first: def %s(self, sender)", prefix+kind)
		} else if almost, line := p.almostNode(); i >= 0 && line == t.Line {
			hint = "." + almost
		}
	}
	return ErrorAt(int(start.Line), "no class has a method %s%s to handle this %s%s", prefix, engine.Plain(kind), what, hint)
}

// addStatus declares a status, if a scenario line can name it. A node shows any other value of self.status as plain text.
func (p *Program) addStatus(name string) {
	d := p.Protocol
	if _, err := engine.ParseID(name); err == nil || len(name) > 30 || engine.Quote(name) != name || len(d.Statuses) == statusesMax ||
		slices.ContainsFunc(d.Statuses, func(s engine.Status) bool { return s.Name == name }) {
		return
	}
	d.Statuses = append(d.Statuses, engine.Status{Name: name, Shape: cmp.Or(shapeOf(name), engine.Circle), AtOnce: true})
}

// shapeOf returns the shape of a well-known status, or "".
func shapeOf(status string) engine.Shape {
	switch strings.ToLower(status) {
	case "leader", "primary", "inside":
		return engine.Double
	case "candidate", "prepared", "waiting":
		return engine.Diamond
	case "committed", "decided":
		return engine.Square
	case "aborted":
		return engine.Octagon
	case "follower", "backup", "idle", "working":
		return engine.Circle
	}
	return ""
}
