package python

import (
	"strings"
	"unicode/utf8"

	"go.starlark.net/syntax"
)

// These limits bound the recursion of every later pass, including Starlark's
// compiler, which recurses once for each branch of a function.
const (
	treeDepthMax = 300
	branchesMax  = 1000
)

type parser struct {
	source  string
	tokens  []token // those after tok
	tok     token
	module  *Module
	nesting int
	chained int // the elif, except and case clauses that enclose or precede the current one
	scope   *scope
	// starred holds the elements of each list or tuple display with a *, in case
	// it turns out to be an assignment target.
	starred map[syntax.Expr][]syntax.Expr
	bound   map[string]int // how often each top-level name is bound

	boxedGlobals []*syntax.Ident
	temporaries  int
	qualifier    string                 // what precedes a name that is defined here, as in "Server.start.<locals>."
	classes      int                    // how many have been parsed
	settled      map[*syntax.Ident]bool // identifiers that no enclosing class body may rename

	all   []token
	words map[string]bool // the names among all, once import * needs them
}

// A scope is the top level, a function or a lambda.
type scope struct {
	function bool
	lambda   bool
	loops    int
	class    *classBody      // if the scope is its body
	boxed    []*syntax.Ident // its variables that need a box
	yields   []*syntax.CallExpr

	// The names that it declares, and those that its nested functions declare and do not find.
	globals, innerGlobals, nonlocals, innerNonlocals []*syntax.Ident
}

// Parse parses a program and lowers it. An error is an [*Error] that lists all
// the statements that failed. There may then still be a module, whose only use is
// that [Module.Resolve] adds the undefined names to that list.
func Parse(source string) (m *Module, err error) {
	if len(source) > SourceMax {
		return nil, &Error{Line: 1, Column: 1, Text: "the program is longer than the limit of 64 kB"}
	}
	defer func() {
		if r := recover(); r != nil {
			e, ok := r.(*Error)
			if !ok {
				panic(r)
			}
			m, err = nil, e
		}
	}()
	source = normalize(source)
	options := &syntax.FileOptions{Set: true, While: true, TopLevelControl: true, GlobalReassign: true, Recursion: true}
	m = &Module{File: &syntax.File{Path: filename, Options: options}}
	m.imports, m.unavailable = map[string][]imported{}, map[string]*Error{}
	m.excused = map[string]bool{}
	p := &parser{
		source: source, tokens: tokenize(source), module: m, scope: &scope{},
		starred: map[syntax.Expr][]syntax.Expr{}, bound: map[string]int{}, settled: map[*syntax.Ident]bool{},
	}
	p.all = p.tokens
	p.next()
	p.topLevel()
	p.declareGlobals()
	checkSize(m.File)
	m.inherit()
	return m, joinErrors(m.errors)
}

// normalize removes a byte order mark, converts line endings and checks the encoding.
func normalize(source string) string {
	source = strings.TrimPrefix(source, "\ufeff")
	source = strings.ReplaceAll(strings.ReplaceAll(source, "\r\n", "\n"), "\r", "\n")
	line := int32(1)
	for s := range strings.Lines(source) {
		if !utf8.ValidString(s) {
			fail(syntax.MakePosition(&filename, line, 1), "this line is not valid UTF-8; save the file as UTF-8")
		}
		line++
	}
	return source
}

// checkSize limits the finished tree. Chains such as a+b+c and elif are parsed
// in loops, so the parser's own nesting does not bound its depth.
func checkSize(file *syntax.File) {
	topLevelBranches := 0
	for _, stmt := range file.Stmts {
		branches := &topLevelBranches
		if _, ok := stmt.(*syntax.DefStmt); ok {
			branches = new(int)
		}
		depth, pos := 0, syntax.MakePosition(&filename, 1, 1)
		syntax.Walk(stmt, func(n syntax.Node) bool {
			last := pos
			switch n := n.(type) {
			case nil:
				depth--
				return true
			case *syntax.Ident:
				pos = n.NamePos
			case *syntax.Literal:
				pos = n.TokenPos
			case *syntax.CallExpr:
				pos = n.Lparen
			case *syntax.DotExpr:
				pos = n.Dot
			case *syntax.IndexExpr:
				pos = n.Lbrack
			case *syntax.BinaryExpr:
				if pos = n.OpPos; n.Op == syntax.AND || n.Op == syntax.OR {
					*branches++
				}
			case *syntax.IfStmt, *syntax.ForStmt, *syntax.WhileStmt, *syntax.CondExpr, *syntax.ForClause, *syntax.IfClause:
				*branches++
			}
			if pos.Line == 0 {
				pos = last
			}
			if depth++; depth > treeDepthMax {
				fail(pos, tooDeep)
			}
			if *branches > branchesMax {
				fail(pos, "more than %d conditions and loops in one function; split it", branchesMax)
			}
			return true
		})
	}
}

// next consumes the current token and returns it.
func (p *parser) next() token {
	t := p.tok
	if len(p.tokens) > 0 {
		p.tok, p.tokens = p.tokens[0], p.tokens[1:]
	}
	return t
}

func (t token) is(s string) bool { return t.kind == symbol && t.text == s }

// before reports whether the token after the current one is the symbol s.
func (p *parser) before(s string) bool { return len(p.tokens) > 0 && p.tokens[0].is(s) }

func (p *parser) accept(s string) bool {
	if !p.tok.is(s) {
		return false
	}
	p.next()
	return true
}

func (p *parser) expect(s string) syntax.Position {
	if !p.tok.is(s) {
		p.unexpected("'" + s + "'")
	}
	return p.next().pos
}

func (p *parser) name() *syntax.Ident {
	if p.tok.kind == symbol && keywords[p.tok.text] {
		fail(p.tok.pos, "'%s' is a keyword and cannot be used as a name", p.tok.text)
	}
	if p.tok.kind != name {
		p.unexpected("a name")
	}
	t := p.next()
	return ident(t.pos, t.text)
}

// unexpected fails on the current token.
func (p *parser) unexpected(want string) {
	t := p.tok
	got := "'" + t.text + "'"
	switch t.kind {
	case symbol:
		if why, ok := unsupportedSyntax[t.text]; ok {
			fail(t.pos, "%s", why)
		}
		if t.text == "=" && want == "':'" {
			fail(t.pos, "expected ':', got '='; use == to compare")
		}
	case refused:
		fail(t.pos, "%s", t.text)
	case indent:
		fail(t.pos, "unexpected indentation")
	case newline, dedent, endOfFile:
		got = "the end of the line"
	case text, fstringStart:
		got = "a string"
	}
	fail(t.pos, "expected %s, got %s", want, got)
}

// enter and leave enclose every recursion of the parser.
func (p *parser) enter() {
	if p.nesting++; p.nesting > nestingMax {
		fail(p.tok.pos, tooDeep)
	}
}

func (p *parser) leave() { p.nesting-- }

// chain counts a clause that the tree nests in the previous one. The statement restores the count.
func (p *parser) chain() {
	if p.chained++; p.chained > treeDepthMax {
		fail(p.tok.pos, tooDeep)
	}
}

func ident(pos syntax.Position, name string) *syntax.Ident {
	return &syntax.Ident{NamePos: pos, Name: name}
}

func stringLiteral(pos syntax.Position, s string) *syntax.Literal {
	return &syntax.Literal{Token: syntax.STRING, TokenPos: pos, Value: s}
}

func call(pos syntax.Position, helper string, args ...syntax.Expr) syntax.Expr {
	return &syntax.CallExpr{Fn: ident(pos, helper), Lparen: pos, Args: args, Rparen: pos}
}

func intLiteral(pos syntax.Position, n int) syntax.Expr {
	return &syntax.Literal{Token: syntax.INT, TokenPos: pos, Value: int64(n)}
}

// effect returns a statement that calls a helper.
func effect(pos syntax.Position, helper string, args ...syntax.Expr) syntax.Stmt {
	return &syntax.ExprStmt{X: call(pos, helper, args...)}
}

func list(pos syntax.Position, elements ...syntax.Expr) syntax.Expr {
	return &syntax.ListExpr{Lbrack: pos, List: elements, Rbrack: pos}
}

func tuple(pos syntax.Position, elements ...syntax.Expr) syntax.Expr {
	return &syntax.TupleExpr{Lparen: pos, List: elements, Rparen: pos}
}

func unary(pos syntax.Position, op syntax.Token, x syntax.Expr) syntax.Expr {
	return &syntax.UnaryExpr{OpPos: pos, Op: op, X: x}
}

func binary(pos syntax.Position, x syntax.Expr, op syntax.Token, y syntax.Expr) syntax.Expr {
	return &syntax.BinaryExpr{X: x, OpPos: pos, Op: op, Y: y}
}

func assignment(pos syntax.Position, target, value syntax.Expr) syntax.Stmt {
	return &syntax.AssignStmt{OpPos: pos, Op: syntax.EQ, LHS: target, RHS: value}
}

func pass(pos syntax.Position) syntax.Stmt {
	return &syntax.BranchStmt{Token: syntax.PASS, TokenPos: pos}
}
