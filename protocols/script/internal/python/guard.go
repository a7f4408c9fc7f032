package python

import (
	"slices"

	"go.starlark.net/syntax"
)

// ModuleName is the value of __name__. A program is loaded like an imported
// module, so it is never "__main__".
const ModuleName = "program"

// skipMainGuard consumes `if __name__ == "__main__":` and its block without
// parsing it, and returns a statement that stands for them. At any other if, it
// returns nil.
func (p *parser) skipMainGuard() *syntax.IfStmt {
	var words []token
	for _, t := range p.tokens[:min(len(p.tokens), 8)] {
		if !t.is("(") && !t.is(")") {
			words = append(words, t)
		}
	}
	if len(words) < 4 || !words[1].is("==") || !words[3].is(":") && !words[3].is("and") {
		return nil
	}
	has := func(k kind, text string) bool {
		return slices.ContainsFunc(words[:3], func(t token) bool { return t.kind == k && t.text == text })
	}
	line := p.tokens[:slices.IndexFunc(p.tokens, func(t token) bool { return t.kind == newline })]
	mayHold := words[3].is("and") && slices.ContainsFunc(line, func(t token) bool { return t.is("or") || t.is("if") })
	if !has(name, "__name__") || !has(text, "__main__") || mayHold {
		return nil
	}
	pos := p.tok.pos
	p.skipLine()
	for depth := 0; p.tok.kind == indent || depth > 0; {
		switch p.next().kind {
		case indent:
			depth++
		case dedent:
			depth--
		}
	}
	return &syntax.IfStmt{If: pos, Cond: ident(pos, "False"), True: []syntax.Stmt{pass(pos)}}
}
