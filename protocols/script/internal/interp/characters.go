package interp

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"go.starlark.net/starlark"
)

func isSpace(r rune) bool { return unicode.IsSpace(r) || '\x1c' <= r && r <= '\x1f' }
func isUpper(r rune) bool { return unicode.In(r, unicode.Upper, unicode.Other_Uppercase) }
func isLower(r rune) bool { return unicode.In(r, unicode.Lower, unicode.Other_Lowercase) }
func isCased(r rune) bool { return isUpper(r) || isLower(r) || unicode.IsTitle(r) }

// expands reports whether r may be one of the rare letters, such as ligatures,
// whose upper case has several characters.
func expands(r rune) bool {
	return strings.ContainsRune("\u0149\u01f0\u0390\u03b0\u0587", r) || 0x1e96 <= r && r <= 0x1e9a ||
		0x1f50 <= r && r <= 0x1f56 || 0x1f80 <= r && r <= 0x1ffc || 0xfb00 <= r && r <= 0xfb17
}

// A letterCase is what a method does to one character.
type letterCase int

const (
	sameCase letterCase = iota
	lowerCase
	upperCase
	titleCase
	foldedCase
)

// convertCase converts the character at an offset of s.
func (i *Interpreter) convertCase(to letterCase, r rune, s string, offset int) string {
	switch {
	case to == sameCase:
	case to != lowerCase && expands(r), to == foldedCase && unicode.Is(unicode.Cherokee, r):
		i.fail("changing the case of %c (%U) is not supported; use replace() for it", r, r)
	case r == 'ß' && to != lowerCase, r == 'ẞ' && to == foldedCase:
		return [...]string{upperCase: "SS", titleCase: "Ss", foldedCase: "ss"}[to]
	case to == upperCase:
		r = unicode.ToUpper(r)
	case to == titleCase:
		r = unicode.ToTitle(r)
	case r == 'İ':
		return "i\u0307"
	case r == 'Σ' && to == lowerCase && i.endsWord(s[:offset], s[offset+len("Σ"):]):
		r = 'ς'
	case to == foldedCase && r != 'ı':
		r = unicode.ToLower(unicode.ToUpper(r))
	default:
		r = unicode.ToLower(r)
	}
	return string(r)
}

// endsWord reports whether a letter between two strings is the last of a word.
func (i *Interpreter) endsWord(before, after string) bool {
	ignored := func(r rune) bool {
		i.charge(1)
		return strings.ContainsRune("'.:·‘’", r) || unicode.In(r, unicode.Mn, unicode.Me, unicode.Cf, unicode.Lm, unicode.Sk)
	}
	last, _ := utf8.DecodeLastRuneInString(strings.TrimRightFunc(before, ignored))
	next, _ := utf8.DecodeRuneInString(strings.TrimLeftFunc(after, ignored))
	return isCased(last) && !isCased(next)
}

// The methods of strings that change case.
func init() {
	either := func(condition bool, yes, no letterCase) letterCase {
		if condition {
			return yes
		}
		return no
	}
	// The first character follows -1.
	for name, choose := range map[string]func(r, previous rune) letterCase{
		"lower":    func(_, _ rune) letterCase { return lowerCase },
		"upper":    func(_, _ rune) letterCase { return upperCase },
		"casefold": func(_, _ rune) letterCase { return foldedCase },
		"swapcase": func(r, _ rune) letterCase {
			return either(isUpper(r), lowerCase, either(isLower(r), upperCase, sameCase))
		},
		"capitalize": func(_, previous rune) letterCase { return either(previous < 0, titleCase, lowerCase) },
		"title": func(_, previous rune) letterCase {
			return either(previous < 0 || !isCased(previous), titleCase, lowerCase)
		},
	} {
		stringMethod(name+" self", func(i *Interpreter, s string, a arguments) value {
			i.charge(len(s) / 2)
			var out strings.Builder
			previous := rune(-1)
			for offset, r := range s {
				out.WriteString(i.convertCase(choose(r, previous), r, s, offset))
				previous = r
			}
			return starlark.String(out.String())
		})
	}
}

// The methods of strings that classify characters.
func init() {
	method := func(name string, test func(i *Interpreter, s string) bool) {
		stringMethod(name+" self", func(i *Interpreter, s string, _ arguments) value {
			i.charge(len(s) / 2)
			return starlark.Bool(test(i, s))
		})
	}
	all := func(s string, test func(rune) bool) bool {
		return !strings.ContainsFunc(s, func(r rune) bool { return !test(r) })
	}
	for name, test := range map[string]func(rune) bool{
		"isalpha": unicode.IsLetter, "isdecimal": unicode.IsDigit, "isspace": isSpace,
		"isalnum": func(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) },
	} {
		method(name, func(_ *Interpreter, s string) bool { return s != "" && all(s, test) })
	}
	// Go's tables don't say which symbols are digits, as ² is, or which ideographs are numbers.
	for name, m := range map[string]struct{ yes, unknown *unicode.RangeTable }{
		"isdigit": {unicode.Digit, unicode.No}, "isnumeric": {unicode.Number, unicode.Han},
	} {
		method(name, func(i *Interpreter, s string) bool {
			if s == "" || !all(s, func(r rune) bool { return unicode.In(r, m.yes, m.unknown) }) {
				return false
			} else if !all(s, func(r rune) bool { return unicode.Is(m.yes, r) }) {
				i.fail("%s() is not supported for %s; use isdecimal()", name, Repr(starlark.String(s), quotedMax))
			}
			return true
		})
	}
	for name, test := range map[string]func(rune) bool{"islower": isLower, "isupper": isUpper} {
		method(name, func(_ *Interpreter, s string) bool {
			return strings.ContainsFunc(s, isCased) && all(s, func(r rune) bool { return test(r) || !isCased(r) })
		})
	}
	method("isascii", func(_ *Interpreter, s string) bool { return all(s, func(r rune) bool { return r <= unicode.MaxASCII }) })
	method("isprintable", func(_ *Interpreter, s string) bool { return all(s, strconv.IsPrint) })
	method("istitle", func(_ *Interpreter, s string) bool {
		inWord := false
		return strings.ContainsFunc(s, isCased) && all(s, func(r rune) bool {
			fits := !isCased(r) || isLower(r) == inWord
			inWord = isCased(r)
			return fits
		})
	})
}
