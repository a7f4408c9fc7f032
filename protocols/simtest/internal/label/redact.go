package label

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"
)

// A redactor makes excerpts of a stream of text, without anything that may be an HTTP header or a URL's userinfo.
// Headers can turn up in any payload: after a proxy's preamble, or in a body whose declared length is wrong. So it stops
// for good at an HTTP version or a binary byte, and skips lines of the form "name: value". It withholds bytes until it
// knows what they are, so it doesn't matter where the stream is split.
type redactor struct {
	state   redactorState
	strict  bool // any first word can be a header's name: a stray blank line turns headers into a body
	stopped bool
	sawHTTP bool
	recent  [8]byte // the last bytes
	held    []byte
	out     []byte
}

type redactorState int

const (
	inFirstWord redactorState = iota // shown at once, because many payloads are a single word
	inText
	inLineStart // what may be a header's name
	inHeader
	afterHeader // an indented line continues the header
	inAuthority // after "//" or CONNECT
)

// next returns the start of what may be shown of the next bytes.
func (r *redactor) next(data []byte) string {
	r.out = r.out[:0]
	if r.stopped && r.recent[7] != '/' && bytes.IndexByte(data, '/') < 0 { // only an HTTP version still matters
		data = data[max(0, len(data)-len(r.recent)):]
	}
	for _, c := range data {
		if '0' <= c && c <= '9' && r.recent[7] == '/' && bytes.EqualFold(r.recent[3:], []byte("HTTP/")) {
			r.show([]byte("…")...)
			r.stopped, r.sawHTTP = true, true
		}
		if isBinary(c) {
			r.stopped, r.out = true, r.out[:0]
		}
		copy(r.recent[:], r.recent[1:])
		if r.recent[7] = c; !r.stopped {
			r.step(c)
		}
	}
	return strings.ToValidUTF8(string(r.out), "")
}

func (r *redactor) step(c byte) {
	newline, blank := c == '\r' || c == '\n', c == ' ' || c == '\t'
	switch {
	case (r.state == inHeader || r.state == afterHeader) && newline:
		r.state = afterHeader
	case r.state == inHeader || r.state == afterHeader && blank:
		r.state = inHeader
	case r.state == afterHeader:
		r.state = inLineStart
		r.step(c)
	case r.state == inFirstWord && isToken(c):
		r.hold(c)
		r.show(c)
	case c == ':' && r.holdsHeaderName():
		r.state, r.held = inHeader, nil
		r.show([]byte(" … ")...)
	case r.state == inLineStart && (blank || isToken(c) && !endsWord(r.held)) && string(r.recent[:]) != "CONNECT ":
		r.hold(c)
	case r.state == inAuthority && c == '@':
		r.held = nil
	case r.state == inAuthority && !newline && !blank && c != '/' && c != '"':
		r.hold(c)
	default:
		if r.state != inFirstWord {
			r.show(r.held...)
		}
		r.show(c)
		if r.state, r.held = inText, r.held[:0]; newline {
			r.state = inLineStart
		} else if string(r.recent[6:]) == "//" || string(r.recent[:]) == "CONNECT " {
			r.state = inAuthority
		}
	}
}

// beginChunk treats the next word like the first, because a wrong chunk size turns trailers into a chunk.
func (r *redactor) beginChunk() {
	if r.state == inText || r.state == inFirstWord {
		r.state, r.held = inFirstWord, nil
	}
}

func (r *redactor) holdsHeaderName() bool {
	if r.state == inFirstWord {
		return isHeaderName(r.held) || r.strict && len(r.held) > 0 && string(r.held) != "http" && string(r.held) != "https"
	}
	return r.state == inLineStart && len(r.held) > 0
}

func (r *redactor) hold(c byte) {
	if len(r.held) <= detailMax {
		r.held = append(r.held, c)
	}
}

func (r *redactor) show(text ...byte) {
	for _, c := range text {
		repeatedSpace := c <= ' ' && len(r.out) > 0 && r.out[len(r.out)-1] <= ' '
		if !r.stopped && !repeatedSpace && len(r.out) < 2*detailMax {
			r.out = append(r.out, c)
		}
	}
}

// endsWord reports whether text is a word followed by blanks.
func endsWord(text []byte) bool {
	word := bytes.TrimRight(text, " \t")
	return len(word) > 0 && len(word) < len(text)
}

// isHeaderName tells "Cookie" and "X-Token" from the words that errors start with, such as "raft" or "ERR".
func isHeaderName(word []byte) bool {
	return len(word) > 1 && isUpper(word[0]) && string(word) != "Error" && (!isUpper(word[1]) || bytes.ContainsRune(word, '-'))
}

func isUpper(c byte) bool { return 'A' <= c && c <= 'Z' }

func isToken(c byte) bool {
	return 'a' <= c && c <= 'z' || ' ' < c && c < 0x7f && strings.IndexByte(`"(),/:;<=>?@[\]{}`, c) < 0
}

func isBinary(c byte) bool {
	return c < ' ' && c != '\t' && c != '\r' && c != '\n' || c == 0x7f || c > 0xf4
}

func isText(data []byte) bool {
	return utf8.Valid(data) && !bytes.ContainsFunc(data, func(r rune) bool { return r < 0x80 && isBinary(byte(r)) })
}

// redact returns the excerpt of a complete text.
func redact(text []byte) string {
	var r redactor
	return strings.TrimSpace(r.next(text) + r.next([]byte("\n")))
}

// excerptOf returns the excerpt of a value of a length, given its start. If that isn't text, it returns the size.
func excerptOf(start []byte, length int) (excerpt string, ok bool) {
	start = start[:min(len(start), excerptMax)]
	switch {
	case len(start) == length && isText(start):
		return redact(start), true
	case len(start) < length && !slices.ContainsFunc(start, isBinary):
		var r redactor // the last bytes may be the start of a userinfo, so they are never released
		return r.next(start) + "…", true
	}
	return "(" + size(length) + ")", false
}

// quote formats a string or bytes in a decoded value.
func quote(value []byte) string {
	if !isText(value) {
		return "(" + size(len(value)) + ")"
	}
	return strconv.Quote(redact(value))
}
