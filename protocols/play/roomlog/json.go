package roomlog

import (
	"bytes"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"quorumlab/protocols/engine/say"
)

const (
	exactMax = 1<<53 - 1 // beyond this a page can't count
	smallMax = 1<<31 - 1
	listMax  = ParticipantsMax
	depthMax = 16 // of what is passed over
)

// A reader takes JSON (RFC 8259) apart, of which entries need little: no number has a fraction. encoding/json costs too
// much in a module for the browser, in size and at its first use.
type reader struct {
	text []byte
	at   int // the next byte
}

// peek is the next byte that is no space; 0 at the end.
func (r *reader) peek() byte {
	for ; r.at < len(r.text); r.at++ {
		switch c := r.text[r.at]; c {
		case ' ', '\t', '\n', '\r':
		default:
			return c
		}
	}
	return 0
}

// took passes over a byte if it is the next.
func (r *reader) took(c byte) bool {
	if r.peek() != c || c == 0 {
		return false
	}
	r.at++
	return true
}

func (r *reader) end() error {
	if r.peek(); r.at < len(r.text) {
		return say.Errorf("unexpected data after the value")
	}
	return nil
}

// object reads an object; each reads the value of a name.
func (r *reader) object(each func(name string) error) error {
	if !r.took('{') {
		return say.Errorf("expected {")
	}
	for first := true; !r.took('}'); first = false {
		if !first && !r.took(',') {
			return say.Errorf("expected , or }")
		}
		name, err := r.string()
		if err != nil {
			return err
		}
		if !r.took(':') {
			return say.Errorf("expected : after a key")
		}
		if err := each(name); err != nil {
			return err
		}
	}
	return nil
}

// list reads a list of at most so many values; each reads one. It has no type parameter: a module would have it once for each type.
func (r *reader) list(most int, each func() error) error {
	if !r.took('[') {
		return say.Errorf("expected [")
	}
	for n := 0; !r.took(']'); n++ {
		if n > 0 && !r.took(',') {
			return say.Errorf("expected , or ]")
		}
		if n == most {
			return say.Errorf("expected a list of at most %d items", most)
		}
		if err := each(); err != nil {
			return err
		}
	}
	return nil
}

func (r *reader) strings() (list []string, err error) {
	err = r.list(listMax, func() error {
		s, err := r.string()
		list = append(list, s)
		return err
	})
	return list, err
}

func (r *reader) numbers() (list []int, err error) {
	err = r.list(listMax, func() error {
		n, err := r.small()
		list = append(list, n)
		return err
	})
	return list, err
}

func (r *reader) small() (int, error) {
	n, err := r.number(smallMax)
	return int(n), err
}

// number reads a whole number of that size at most, to either side of 0.
func (r *reader) number(most int64) (int64, error) {
	r.peek()
	s := r.numeral()
	n, err := strconv.ParseInt(s, 10, 64)
	if err != nil || n > most || n < -most || strconv.FormatInt(n, 10) != s {
		return 0, say.Errorf("expected an integer of at most %d", most)
	}
	r.at += len(s)
	return n, nil
}

// numeral is what may belong to a number, from the next byte on.
func (r *reader) numeral() string {
	end := r.at
	for end < len(r.text) && strings.IndexByte("+-.0123456789Ee", r.text[end]) >= 0 {
		end++
	}
	return string(r.text[r.at:end])
}

func (r *reader) truth() (bool, error) {
	for _, v := range [...]bool{true, false} {
		if r.word(strconv.FormatBool(v)) {
			return v, nil
		}
	}
	return false, say.Errorf("expected true or false")
}

// word passes over a bare word if it is the next.
func (r *reader) word(w string) bool {
	r.peek()
	if !bytes.HasPrefix(r.text[r.at:], []byte(w)) {
		return false
	}
	r.at += len(w)
	return true
}

func (r *reader) string() (string, error) {
	if !r.took('"') {
		return "", say.Errorf("expected a quoted string")
	}
	start := r.at
	for ; r.at < len(r.text) && r.text[r.at] >= ' ' && r.text[r.at] != '\\'; r.at++ {
		if r.text[r.at] == '"' {
			r.at++
			return whole(r.text[start : r.at-1])
		}
	}
	b := append([]byte(nil), r.text[start:r.at]...)
	for r.at < len(r.text) && r.text[r.at] >= ' ' {
		c := r.text[r.at]
		r.at++
		switch c {
		case '"':
			return whole(b)
		case '\\':
			u, err := r.escaped()
			if err != nil {
				return "", err
			}
			b = utf8.AppendRune(b, u)
		default:
			b = append(b, c)
		}
	}
	return "", say.Errorf("expected a closing quote")
}

func whole(b []byte) (string, error) {
	s := string(b)
	if !utf8.ValidString(s) {
		return "", say.Errorf("expected valid UTF-8")
	}
	return s, nil
}

// escaped is the character after a backslash.
func (r *reader) escaped() (rune, error) {
	if r.at == len(r.text) {
		return 0, say.Errorf("expected a character after \\")
	}
	c := r.text[r.at]
	r.at++
	switch c {
	case '"', '\\', '/':
		return rune(c), nil
	case 'b':
		return '\b', nil
	case 'f':
		return '\f', nil
	case 'n':
		return '\n', nil
	case 'r':
		return '\r', nil
	case 't':
		return '\t', nil
	case 'u':
		u, err := r.unit()
		if err == nil && utf16.IsSurrogate(u) {
			var low rune
			if bytes.HasPrefix(r.text[r.at:], []byte(`\u`)) {
				r.at += 2
				low, err = r.unit()
			}
			if u = utf16.DecodeRune(u, low); u == utf8.RuneError {
				return 0, say.Errorf("expected a complete surrogate pair")
			}
		}
		return u, err
	}
	return 0, say.Errorf("expected a valid JSON escape")
}

// unit is four hexadecimal digits.
func (r *reader) unit() (rune, error) {
	if len(r.text)-r.at < 4 {
		return 0, say.Errorf("expected four hexadecimal digits")
	}
	n, err := strconv.ParseUint(string(r.text[r.at:r.at+4]), 16, 16)
	if err != nil {
		return 0, say.Errorf("expected four hexadecimal digits")
	}
	r.at += 4
	return rune(n), nil
}

// skip passes over any value. It does not judge the digits of a number.
func (r *reader) skip(depth int) error {
	if depth == depthMax {
		return say.Errorf("expected at most %d levels of nesting", depthMax)
	}
	switch c := r.peek(); {
	case c == '{':
		return r.object(func(string) error { return r.skip(depth + 1) })
	case c == '[':
		return r.list(len(r.text), func() error { return r.skip(depth + 1) })
	case c == '"':
		_, err := r.string()
		return err
	case r.word("true") || r.word("false") || r.word("null"):
		return nil
	}
	n := r.numeral()
	if n == "" {
		return say.Errorf("expected a value")
	}
	r.at += len(n)
	return nil
}

// appendText writes a JSON string. Broken UTF-8 becomes the replacement character.
func appendText(b []byte, s string) []byte {
	const hex = "0123456789abcdef"
	b = append(b, '"')
	for _, c := range s {
		switch {
		case c == '"' || c == '\\':
			b = append(b, '\\', byte(c))
		case c < ' ':
			b = append(b, '\\', 'u', '0', '0', hex[c>>4], hex[c&15])
		default:
			b = utf8.AppendRune(b, c)
		}
	}
	return append(b, '"')
}
