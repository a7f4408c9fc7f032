package check

import (
	"bytes"
	"iter"
	"strconv"
	"strings"
)

// A place says where in a body a number stands. Nodes choose their own formats, so it ignores the nesting.
type place struct {
	name []byte // of the nearest field, not counting those named after a number or a host
	key  bool   // the number is itself the name of a field
}

// numbers yields the integers in a JSON body, also those in quotes, but not message IDs. The body can be cut short.
func numbers(body []byte) iter.Seq2[place, int64] {
	return func(yield func(place, int64) bool) {
		var name []byte
		outer := make([][]byte, 0, 8) // the names that were current where the open objects began
		for rest := body; len(rest) > 0; {
			var token []byte
			first := rest[0]
			token, rest = nextToken(rest)
			if len(rest) == 0 {
				return // the closing brace, or a token that may be incomplete
			}
			isKey := first == '"' && bytes.HasPrefix(bytes.TrimLeft(rest, " \t\r"), []byte(":"))
			n, isNumber := parseInteger(token)
			switch {
			case first == '{':
				outer = append(outer, name)
			case first == '}' && len(outer) > 0:
				name, outer = outer[len(outer)-1], outer[:len(outer)-1]
			case isKey && !isNumber && !namesHost(token):
				name = token
			case isKey && len(outer) > 0:
				name = outer[len(outer)-1]
			}
			isID := string(name) == "msg_id" || string(name) == "in_reply_to" || string(name) == "type"
			if isNumber && !isID && !yield(place{name, isKey}, n) {
				return
			}
		}
	}
}

// nextToken splits off a string, without its quotes, or a number, or else one byte.
func nextToken(text []byte) (token, rest []byte) {
	if text[0] == '"' {
		for i := 1; i < len(text); i++ {
			if text[i] == '\\' {
				i++
			} else if text[i] == '"' {
				return text[1:i], text[i+1:]
			}
		}
		return nil, nil
	}
	end := 1
	if isDigit(text[0]) || text[0] == '-' {
		for end < len(text) && (isDigit(text[end]) || bytes.IndexByte([]byte(".eE+-"), text[end]) >= 0) {
			end++
		}
	}
	return text[:end], text[end:]
}

// digitRuns returns the unsigned numbers in a text.
func digitRuns(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r < '0' || r > '9' })
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

// parseInteger also accepts "3.0", which a node that keeps its numbers as floats can print.
func parseInteger(token []byte) (int64, bool) {
	if len(token) == 0 || !isDigit(token[len(token)-1]) || !isDigit(token[0]) && token[0] != '-' {
		return 0, false
	}
	n, err := strconv.ParseInt(string(bytes.TrimSuffix(token, []byte(".0"))), 10, 64)
	return n, err == nil
}

func namesHost(token []byte) bool {
	return len(token) > 1 && (token[0] == 'n' || token[0] == 'c') && isDigit(token[1])
}

// mentions reports whether a body has a number that satisfies a condition.
func mentions(body []byte, matches func(int64) bool) bool {
	for _, n := range numbers(body) {
		if matches(n) {
			return true
		}
	}
	return false
}
