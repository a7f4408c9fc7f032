package python

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"go.starlark.net/syntax"
)

// errorsShown is how many errors of a program are listed.
const errorsShown = 20

// refuse records an error, and lets parsing go on.
func (p *parser) refuse(pos syntax.Position, format string, args ...any) {
	p.module.errors = append(p.module.errors, errorAt(pos, format, args...))
}

// recovering parses one statement. If that fails, it records the error and skips
// the line. It then returns the statements of the line's blocks, which may have
// errors of their own.
func (p *parser) recovering(statement func() []syntax.Stmt) (stmts []syntax.Stmt) {
	first, tokens, outer := p.tok, p.tokens, p.scope
	e := caught(func() { stmts = statement() })
	if e == nil {
		return stmts
	}
	if e.Text == tooDeep {
		panic(e)
	}
	p.module.errors = append(p.module.errors, e)
	// The line that failed starts after the last line that was completed.
	line := 0
	read := tokens[:len(tokens)-len(p.tokens)]
	for n, t := range read[:max(0, len(read)-1)] {
		if t.kind == newline || t.kind == dedent {
			line = n + 1
		}
	}
	switch {
	case line == 0:
		p.tok, p.tokens = first, tokens
	case line == len(read)-1: // the statement was read to its end
		p.excuse(append([]token{first}, read[:line]...))
		p.scope = outer
		return nil
	default:
		p.excuse(append([]token{first}, read[:line]...))
		p.tok, p.tokens = tokens[line], tokens[line+1:]
	}
	p.scope = &scope{function: true, loops: 1}
	for more := true; more; more = p.tok.is("elif") || p.tok.is("else") || p.tok.is("except") || p.tok.is("finally") {
		if p.tok.kind != indent {
			p.excuse(p.skipLine())
		}
		if p.tok.kind == indent {
			stmts = append(stmts, p.indented(p.skippedStatement)...)
		}
	}
	if p.scope = outer; outer.class != nil { // they are no members of the class
		return []syntax.Stmt{&syntax.DefStmt{Def: first.pos, Name: ident(first.pos, "$skipped"), Body: append(stmts, pass(first.pos))}}
	}
	return stmts
}

// skippedStatement parses a statement in the block of a line that was skipped,
// which may have been a class or a match.
func (p *parser) skippedStatement() []syntax.Stmt {
	if p.tok.kind != name || p.tok.text != "case" || !p.lineEndsWithColon() {
		return p.statement()
	}
	if p.excuse(p.skipLine()); p.tok.kind != indent {
		return nil
	}
	return p.indented(p.statement)
}

// caught returns the error with which f fails, if any.
func caught(f func()) (e *Error) {
	defer func() {
		if r := recover(); r != nil {
			var ok bool
			if e, ok = r.(*Error); !ok {
				panic(r)
			}
		}
	}()
	f()
	return nil
}

// skipLine consumes and returns the tokens up to the end of the line.
func (p *parser) skipLine() (line []token) {
	for p.tok.kind != newline && p.tok.kind != endOfFile {
		line = append(line, p.next())
	}
	p.next()
	return line
}

// excuse notes the names among skipped tokens, which may have defined them.
func (p *parser) excuse(skipped []token) {
	for _, t := range skipped {
		if t.kind == name {
			p.module.excused[t.text] = true
		}
	}
}

// joinErrors returns the first error, with the others on further lines of its
// text, or nil if there is none.
func joinErrors(all []*Error) error {
	if len(all) == 0 {
		return nil
	}
	all = slices.Clone(all)
	slices.SortStableFunc(all, func(a, b *Error) int { return cmp.Or(a.Line-b.Line, a.Column-b.Column) })
	all = slices.CompactFunc(all, func(a, b *Error) bool { return a.Error() == b.Error() })
	first := *all[0]
	lines := []string{first.Text}
	for _, e := range all[1:min(len(all), errorsShown)] {
		lines = append(lines, e.Error())
	}
	if len(all) > errorsShown {
		lines = append(lines, fmt.Sprintf("and %d more", len(all)-errorsShown))
	}
	first.Text = strings.Join(lines, "\n")
	return &first
}
