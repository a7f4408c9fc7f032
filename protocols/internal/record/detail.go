package record

import (
	"encoding/json"
	"strings"
	"unicode"
	"unicode/utf8"

	"quorumlab/protocols/internal/recording"
)

// The most bytes of a message's detail. One value takes at most half of them, unless it is the last.
const (
	detailMax      = 100
	citedDetailMax = 400
)

// detail describes a body, which may be cut short, by its fields: `key=x value=[1,2]`. It leaves out those that every message has.
func detail(body []byte, limit int) string {
	var words []string
	s := scanner{rest: body}
	s.skipPast('{')
	for size := 0; size <= limit && len(s.rest) > 0; {
		key := s.until(':', limit)
		value := s.until(',', limit)
		if value == "" || key == "type" || key == "msg_id" || key == "in_reply_to" {
			continue
		}
		words = append(words, key+"="+value)
		size += min(len(key)+len(value), limit/2)
	}
	for i := range len(words) - 1 {
		words[i] = recording.Clip(words[i], limit/2)
	}
	return recording.Clip(strings.Join(words, " "), limit)
}

// A scanner reads JSON in one pass, without decoding what it has no room for.
type scanner struct{ rest []byte }

func (s *scanner) skipPast(c byte) {
	for len(s.rest) > 0 && s.next() != c {
	}
}

func (s *scanner) next() byte {
	c := s.rest[0]
	s.rest = s.rest[1:]
	return c
}

// until reads a key or a value of the outermost object, and the separator after it. It returns the text without spaces and needless
// quotes, and all of it only if it has at most limit bytes.
func (s *scanner) until(separator byte, limit int) string {
	var text []byte
	for depth := 0; len(s.rest) > 0; {
		start := s.rest
		switch c := s.next(); {
		case depth == 0 && (c == separator || c == '}'):
			return string(text)
		case c <= ' ':
			continue
		case c == '"':
			s.skipString()
		case c == '[' || c == '{':
			depth++
		case c == ']' || c == '}':
			depth--
		}
		if token := start[:len(start)-len(s.rest)]; len(text) <= limit {
			text = append(text, unquoted(token[:min(len(token), limit+1)])...)
		}
	}
	return string(text)
}

func (s *scanner) skipString() {
	for len(s.rest) > 0 {
		c := s.next()
		if c == '"' {
			return
		}
		if c == '\\' && len(s.rest) > 0 {
			s.next()
		}
	}
}

// unquoted removes the quotes of a string that reads as one word, and as no other value: "5" keeps them.
func unquoted(token []byte) []byte {
	if len(token) < len(`"a"`) || token[len(token)-1] != '"' {
		return token
	}
	word := token[1 : len(token)-1]
	separates := func(r rune) bool {
		return unicode.IsSpace(r) || r == utf8.RuneError || strings.ContainsRune(`"\=,[]{}`, r)
	}
	if strings.ContainsFunc(string(word), separates) || json.Valid(word) {
		return token
	}
	return word
}
