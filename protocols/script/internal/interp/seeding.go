package interp

import (
	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/python"
)

const seedAdvice = "remove the seed, since the run's own seed already makes random numbers repeatable"

// A seeding tells where a module gives random.seed a seed. It is read from the
// source, so that a step behaves the same whichever steps ran before it.
type seeding struct {
	line     int // 0 if it does not
	lastCall int // the line of the module's last call of any function
}

func findSeeding(m *python.Module) (s seeding) {
	syntax.Walk(m.File, func(n syntax.Node) bool {
		if call, ok := n.(*syntax.CallExpr); ok {
			line := int(call.Lparen.Line)
			s.lastCall = max(s.lastCall, line)
			if len(call.Args) > 0 && m.Imported(call.Fn) == "random.seed" {
				if id, ok := call.Args[0].(*syntax.Ident); !ok || id.Name != "None" {
					s.line = line
				}
			}
		}
		return true
	})
	return s
}

// checkSeeding refuses to draw from the stream of the module random if, in
// Python, it would continue from a seed that an earlier step gave it.
func (i *Interpreter) checkSeeding() {
	if i.random.reset {
		return
	}
	line := i.Line()
	for _, u := range i.units {
		if line > u.seeding.lastCall {
			continue
		}
		if u.seeding.line != 0 {
			i.fail("random.seed() on line %d has no effect here, because a seed lasts only until its handler, or the top level, ends; %s", u.seeding.line, seedAdvice)
		}
		return
	}
}
