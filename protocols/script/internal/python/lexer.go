package python

import (
	"math/big"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"go.starlark.net/syntax"
)

type kind uint8

const (
	endOfFile kind = iota
	newline
	indent
	dedent
	name
	symbol // an operator, punctuation or a keyword
	number
	text // a string, or a literal part of an f-string
	fstringStart
	fstringEnd
	fieldStart // the { of an f-string
	conversion // its !r, !s or !a
	specStart  // its colon
	fieldEnd   // its }
	refused    // a literal that the language lacks; its text says so
)

type token struct {
	kind   kind
	text   string
	value  any // of a number
	pos    syntax.Position
	offset int

	private string // the name as written, if it has been mangled
}

const (
	nestingMax = 100 // brackets, blocks and prefix operators
	tooDeep    = "this is nested too deeply; split it into several statements or functions"
)

var filename = "program"

var keywords = wordSet(`False None True and as assert async await break class continue def del elif else
	except finally for from global if import in is lambda nonlocal not or pass raise return try while with yield`)

var operators = wordSet(`**= //= >>= <<= ... ** // >> << <= >= == != -> := += -= *= /= %= &= |= ^=
	+ - * / % & | ^ ~ < > ( ) [ ] { } , : . ; = @`)

func wordSet(words string) map[string]bool {
	set := map[string]bool{}
	for _, w := range strings.Fields(words) {
		set[w] = true
	}
	return set
}

// An indentation is measured twice, to detect blocks whose meaning depends on
// the width of a tab.
type indentation struct{ columns, characters int }

type lexer struct {
	source       string
	offset       int
	line, column int32
	tokens       []token
	brackets     []token
	indents      []indentation
}

// tokenize splits a source with Unix line endings into tokens.
func tokenize(source string) []token {
	l := &lexer{source: source, line: 1, column: 1, indents: []indentation{{}}}
	for l.startLine() {
		for l.skipSpace(); l.rest() != "" && l.peek(0) != '\n'; l.skipSpace() {
			l.token()
		}
		l.checkClosed()
		l.emit(newline, 0)
	}
	for range l.indents[1:] {
		l.emit(dedent, 0)
	}
	l.emit(endOfFile, 0)
	return l.tokens
}

func (l *lexer) rest() string { return l.source[l.offset:] }

func (l *lexer) pos() syntax.Position { return syntax.MakePosition(&filename, l.line, l.column) }

// peek returns the byte n places ahead, or 0 at the end.
func (l *lexer) peek(n int) byte {
	if l.offset+n < len(l.source) {
		return l.source[l.offset+n]
	}
	return 0
}

func (l *lexer) advance(n int) {
	for _, c := range []byte(l.rest()[:n]) {
		if c == '\n' {
			l.line, l.column = l.line+1, 1
		} else if utf8.RuneStart(c) {
			l.column++
		}
	}
	l.offset += n
}

// emit makes a token of the next n bytes.
func (l *lexer) emit(k kind, n int) *token {
	l.tokens = append(l.tokens, token{kind: k, text: l.rest()[:n], pos: l.pos(), offset: l.offset})
	l.advance(n)
	return &l.tokens[len(l.tokens)-1]
}

func (l *lexer) checkClosed() {
	if n := len(l.brackets); n > 0 {
		fail(l.brackets[n-1].pos, "'%s' was never closed", l.brackets[n-1].text)
	}
}

func (l *lexer) skipComment() {
	comment, _, _ := strings.Cut(l.rest(), "\n")
	l.advance(len(comment))
}

// startLine moves to the first token of the next statement, if there is one,
// and emits the change of indentation.
func (l *lexer) startLine() bool {
	var in indentation
	for l.rest() != "" {
		switch l.peek(0) {
		case ' ':
			in = indentation{in.columns + 1, in.characters + 1}
		case '\t':
			in = indentation{in.columns/8*8 + 8, in.characters + 1}
		case '\n', '\f':
			in = indentation{}
		case '#':
			l.skipComment()
			continue
		default:
			l.indentTo(in)
			return true
		}
		l.advance(1)
	}
	return false
}

func (l *lexer) indentTo(in indentation) {
	top := l.indents[len(l.indents)-1]
	if in.columns > top.columns && in.characters > top.characters {
		l.indents = append(l.indents, in)
		l.emit(indent, 0)
		return
	}
	deeper := in.columns > top.columns
	for in.columns < top.columns {
		l.indents = l.indents[:len(l.indents)-1]
		top = l.indents[len(l.indents)-1]
		l.emit(dedent, 0)
	}
	if in == top {
		return
	}
	if deeper || in.columns == top.columns {
		fail(l.pos(), "the indentation mixes tabs and spaces; use only one of them")
	}
	fail(l.pos(), "this line's indentation does not match any outer block")
}

// skipSpace skips to the next token or to the end of the statement.
func (l *lexer) skipSpace() {
	for {
		switch c := l.peek(0); {
		case c == ' ', c == '\t', c == '\f', c == '\n' && len(l.brackets) > 0:
			l.advance(1)
		case c == '\\' && l.peek(1) == '\n':
			l.advance(2)
		case c == '#':
			l.skipComment()
		default:
			return
		}
	}
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

func isQuote(c byte) bool { return c == '"' || c == '\'' }

func (l *lexer) token() {
	r, _ := utf8.DecodeRuneInString(l.rest())
	switch c := l.peek(0); {
	case isQuote(c):
		l.string("")
	case isDigit(c), c == '.' && isDigit(l.peek(1)):
		l.number()
	case c == '_', unicode.IsLetter(r):
		l.word()
	default:
		for n := min(3, len(l.rest())); n > 0; n-- {
			if operators[l.rest()[:n]] {
				l.matchBracket(*l.emit(symbol, n))
				return
			}
		}
		fail(l.pos(), "%s", invalidCharacter(r))
	}
}

func (l *lexer) word() {
	word := l.rest()
	for n, r := range word {
		if r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r) && !unicode.IsMark(r) {
			word = word[:n]
			break
		}
	}
	if isQuote(l.peek(len(word))) {
		switch prefix := strings.ToLower(word); prefix {
		case "r", "u", "f", "fr", "rf":
			l.string(prefix)
			return
		case "b", "br", "rb":
			l.emit(refused, 0).text = noBytes
			l.string(strings.Repeat("r", len(prefix)))
			return
		}
	}
	if keywords[word] {
		l.emit(symbol, len(word))
	} else {
		l.emit(name, len(word))
	}
}

func (l *lexer) matchBracket(t token) {
	switch t.text {
	case "(", "[", "{":
		if l.brackets = append(l.brackets, t); len(l.brackets) > nestingMax {
			fail(t.pos, tooDeep)
		}
	case ")", "]", "}":
		if len(l.brackets) == 0 {
			fail(t.pos, "unmatched '%s'", t.text)
		}
		open := l.brackets[len(l.brackets)-1]
		if strings.Index("([{", open.text) != strings.Index(")]}", t.text) {
			fail(t.pos, "'%s' does not match the '%s' on line %d", t.text, open.text, open.pos.Line)
		}
		l.brackets = l.brackets[:len(l.brackets)-1]
	}
}

func (l *lexer) number() {
	prefixed := l.peek(0) == '0' && strings.IndexByte("xXoObB", l.peek(1)) >= 0
	n, float := 0, false
	digits := func() {
		for isDigit(l.peek(n)) || l.peek(n) == '_' {
			n++
		}
	}
	if digits(); !prefixed && l.peek(n) == '.' {
		n, float = n+1, true
		digits()
	}
	if c := l.peek(n + 1); !prefixed && l.peek(n)|0x20 == 'e' && (isDigit(c) || c == '+' || c == '-') {
		n, float = n+2, true
		digits()
	}
	for c := l.peek(n); isDigit(c) || c == '_' || 'a' <= c|0x20 && c|0x20 <= 'z'; c = l.peek(n) {
		n++
	}
	t := l.emit(number, n)
	if n > 2*IntBitsMax {
		fail(t.pos, "this number is too long; integers have at most %d bits", IntBitsMax)
	}
	if strings.HasSuffix(t.text, "j") {
		t.kind, t.text = refused, noComplex
		return
	}
	if float {
		f, err := strconv.ParseFloat(t.text, 64)
		if err != nil && f == 0 {
			fail(t.pos, "invalid number %s", t.text)
		}
		t.value = f
		return
	}
	z, ok := new(big.Int).SetString(t.text, 0)
	switch {
	case !ok:
		fail(t.pos, "invalid number %s", t.text)
	case !prefixed && t.text[0] == '0' && z.Sign() != 0:
		fail(t.pos, "an integer cannot start with 0; use the prefix 0o for octal")
	case z.BitLen() > IntBitsMax:
		fail(t.pos, "this number is too long; integers have at most %d bits", IntBitsMax)
	}
	t.value = integer(z)
}

// integer returns z in the form that a syntax.Literal holds.
func integer(z *big.Int) any {
	if z.IsInt64() {
		return z.Int64()
	}
	return z
}
