package sql

import "strings"

type class int

const (
	end class = iota
	word
	identifier // in double quotes
	number
	literal
	variable
	symbol
	malformed // its text is the error message
	foreign   // valid, but outside the model; its text names the construct
)

// A token is source[from:to]. Its text is a word in lower case, an identifier or a literal without its quotes, or a variable's name.
type token struct {
	class    class
	text     string
	from, to int
}

// in reports whether the token is one of the listed keywords and symbols.
func (t token) in(list string) bool {
	return (t.class == word || t.class == symbol) && listed(list, t.text)
}

// isName reports whether the token can name a table or a column.
func (t token) isName() bool {
	return t.class == identifier || t.class == word && !listed(reserved, t.text)
}

// Phone keyboards and word processors turn ' into these.
const openQuote, closeQuote = "‘", "’"

const (
	noBreakSpace  = "\u00a0"
	operatorChars = "+-*/<>=~!@#%^&|`?"
	maxNameLength = 63
)

// scan splits source into tokens, the last of which is the end.
func scan(source string) []token {
	tokens := make([]token, 0, min(len(source)/4, 100)+2)
	for at := 0; at < len(source); {
		rest := source[at:]
		t, size := token{class: symbol, from: at}, 1
		switch c := rest[0]; {
		case c <= ' ':
			at++
			continue
		case strings.HasPrefix(rest, noBreakSpace):
			at += len(noBreakSpace)
			continue
		case strings.HasPrefix(rest, "--"):
			at += span(rest, func(c byte) bool { return c != '\n' && c != '\r' })
			continue
		case strings.HasPrefix(rest, "/*"):
			if size = commentSize(rest); size > 0 {
				at += size
				continue
			}
			t.class, t.text, size = malformed, "unterminated /* comment", len(rest)
		case quoteSize(rest) > 0:
			t.class, t.text, size = quoted(rest)
			if n := len(tokens) - 1; n >= 0 && tokens[n].class == literal && strings.ContainsAny(source[tokens[n].to:at], "\r\n") {
				t.class, t.text = foreign, "a string constant in several parts"
			}
		case c == '"':
			t.class, t.text, size = quotedName(rest)
		case isDigit(c) || c == '.' && len(rest) > 1 && isDigit(rest[1]):
			size = numberSize(rest)
			t.class, t.text = number, rest[:size]
			if junk := wordSize(rest[size:]); junk > 0 && rest[size] != '$' {
				t.class, t.text, size = malformed, "trailing junk after numeric literal", size+junk
			}
		case c == '$' || c == ':':
			t.class, t.text, size = dollarOrColon(rest)
		case wordSize(rest) > 0:
			size = wordSize(rest)
			t.class, t.text = word, lower(rest[:size])
			if n := prefixedSize(rest); n > 0 {
				t.class, t.text, size = foreign, "a string constant with the prefix "+upper(t.text), n
			}
		default:
			size = operatorSize(rest)
			t.text = rest[:size]
		}
		if (t.class == word || t.class == identifier) && len(t.text) > maxNameLength {
			t.class, t.text = foreign, "a name of more than 63 bytes"
		}
		at += size
		t.to = at
		tokens = append(tokens, t)
	}
	return append(tokens, token{from: len(source), to: len(source)})
}

// commentSize measures the block comment at the start of s. Comments nest. It returns 0 for one that doesn't end.
func commentSize(s string) int {
	for i, depth := 0, 0; i+1 < len(s); i++ {
		switch s[i : i+2] {
		case "/*":
			i, depth = i+1, depth+1
		case "*/":
			if i, depth = i+1, depth-1; depth == 0 {
				return i + 1
			}
		}
	}
	return 0
}

func numberSize(s string) int {
	n := span(s, isDigit)
	if n < len(s) && s[n] == '.' {
		n += 1 + span(s[n+1:], isDigit)
	}
	if e := n + 1; e < len(s) && s[n]|0x20 == 'e' {
		if s[e] == '+' || s[e] == '-' {
			e++
		}
		if digits := span(s[e:], isDigit); digits > 0 {
			return e + digits
		}
	}
	return n
}

func wordSize(s string) (n int) {
	for n < len(s) && (inWord(s[n]) || s[n] == '$' || s[n] >= 0x80 && quoteSize(s[n:]) == 0 && !strings.HasPrefix(s[n:], noBreakSpace)) {
		n++
	}
	return n
}

// operatorSize follows PostgreSQL: an operator ends before a comment, and ends in + or - only if it has a character that SQL's don't.
func operatorSize(s string) (n int) {
	for n < len(s) && strings.IndexByte(operatorChars, s[n]) >= 0 && !strings.HasPrefix(s[n:], "--") && !strings.HasPrefix(s[n:], "/*") {
		n++
	}
	if n > 1 && !strings.ContainsAny(s[:n], "~!@#%^&|`?") {
		n = len(strings.TrimRight(s[:n], "+-"))
	}
	return max(n, 1)
}

// dollarOrColon reads a variable, a dollar-quoted string, or a symbol such as ::.
func dollarOrColon(s string) (kind class, text string, size int) {
	size = 1 + span(s[1:], inWord)
	switch {
	case strings.HasPrefix(s, "::") || strings.HasPrefix(s, ":="):
		return symbol, s[:2], 2
	case s[0] == '$' && strings.HasPrefix(s[size:], "$") && !isDigit(s[1]):
		tag := s[:size+1]
		if text, _, closed := strings.Cut(s[len(tag):], tag); closed {
			return literal, text, len(text) + 2*len(tag)
		}
		return malformed, "unterminated dollar-quoted string", len(s)
	case size > 1:
		return variable, s[1:size], size
	}
	return symbol, s[:1], 1
}

// prefixedSize measures a constant such as E'a\n' at the start of s, or returns 0.
func prefixedSize(s string) int {
	switch prefix := s[0] | 0x20; {
	case len(s) < 3:
	case prefix == 'u' && s[1] == '&' && (s[2] == '\'' || s[2] == '"'):
		return 2
	case s[1] == '\'' && strings.IndexByte("benx", prefix) >= 0:
		for i := 2; i < len(s); i++ {
			if s[i] == '\\' && prefix == 'e' || strings.HasPrefix(s[i:], "''") {
				i++
			} else if s[i] == '\'' {
				return i + 1
			}
		}
		return len(s)
	}
	return 0
}

func quotedName(s string) (kind class, text string, size int) {
	for size = 1; size < len(s); size++ {
		switch {
		case strings.HasPrefix(s[size:], `""`):
			size++
		case s[size] == '"' && size == 1:
			return malformed, "zero-length delimited identifier", 2
		case s[size] == '"':
			return identifier, strings.ReplaceAll(s[1:size], `""`, `"`), size + 1
		}
	}
	return malformed, "unterminated quoted identifier", len(s)
}

// quoted reads the string literal at the start of s. Curly quotes end it only if one began it.
func quoted(s string) (kind class, text string, size int) {
	for size = quoteSize(s); size < len(s); size++ {
		switch rest := s[size:]; {
		case strings.HasPrefix(rest, "''"):
			size++
		case rest[0] == '\'' || s[0] != '\'' && quoteSize(rest) > 0:
			return literal, strings.ReplaceAll(s[quoteSize(s):size], "''", "'"), size + quoteSize(rest)
		}
	}
	return malformed, "unterminated quoted string", len(s)
}

func quoteSize(s string) int {
	for _, quote := range [...]string{"'", openQuote, closeQuote} {
		if strings.HasPrefix(s, quote) {
			return len(quote)
		}
	}
	return 0
}

func span(s string, in func(byte) bool) (n int) {
	for n < len(s) && in(s[n]) {
		n++
	}
	return n
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }
func inWord(c byte) bool  { return isDigit(c) || c == '_' || 'a' <= c|0x20 && c|0x20 <= 'z' }

// lower and upper change ASCII only, as PostgreSQL does for keywords.
func lower(s string) string { return shift(s, 'A', 'a') }
func upper(s string) string { return shift(s, 'a', 'A') }

func shift(s string, from, to byte) string {
	if span(s, func(c byte) bool { return c-from >= 26 }) == len(s) {
		return s
	}
	b := []byte(s)
	for i, c := range b {
		if from <= c && c < from+26 {
			b[i] = c - from + to
		}
	}
	return string(b)
}

func position(source string, t token) int { return len([]rune(source[:t.from])) + 1 }
