package interp

import (
	"slices"
	"strings"
	"unicode/utf8"

	"go.starlark.net/starlark"
)

// chargeScan charges for reading n bytes in bulk, which is cheaper than making them.
func (i *Interpreter) chargeScan(n int) { i.chargeBytes(n / 4) }

// chargeSearch charges for the worst case of searching s for sub.
func (i *Interpreter) chargeSearch(s, sub string) { i.chargeBytes(product(len(s), 1+len(sub)/64)) }

// length returns the number of characters in s.
func (i *Interpreter) length(s string) int {
	i.chargeScan(len(s))
	n := utf8.RuneCountInString(s)
	i.chargeBytes(len(s) - n)
	return n
}

// scanned returns a string argument, and charges for reading it.
func (i *Interpreter) scanned(v value) string {
	s := i.text(v)
	i.chargeBytes(len(s))
	return s
}

// window returns s[start:end] and the index at which it starts.
func (i *Interpreter) window(s string, start, end value) (part string, offset int) {
	if !given(start) && !given(end) {
		return s, 0
	}
	bounds := &slice{start: start, stop: end}
	offset, _, _ = i.bounds(bounds, i.length(s))
	return i.text(i.substring(starlark.String(s), bounds)), offset
}

func (i *Interpreter) join(separator string, iterable value) value {
	elements := i.elements(iterable)
	total := product(len(separator), len(elements))
	for n, v := range elements {
		s, ok := Plain(v).(starlark.String)
		if !ok {
			i.typeError("sequence item %d: expected str instance, %s found", n, TypeName(v))
		}
		total = min(total+len(s), 1<<30)
	}
	i.chargeBytes(total)
	var out strings.Builder
	out.Grow(total)
	for n, v := range elements {
		if n > 0 {
			out.WriteString(separator)
		}
		out.WriteString(string(Plain(v).(starlark.String)))
	}
	return starlark.String(out.String())
}

func stringMethod(signature string, run func(i *Interpreter, s string, a arguments) value) {
	stringMethods.define(signature, func(i *Interpreter, a arguments) value { return run(i, i.text(a[0]), a) })
}

// The methods of strings that search.
func init() {
	for _, name := range []string{"find", "rfind", "index", "rindex"} {
		stringMethod(name+" self sub start? end?", func(i *Interpreter, s string, a arguments) value {
			s, offset := i.window(s, a[2], a[3])
			n := i.search(s, i.text(a[1]), name[0] == 'r')
			if n >= 0 {
				return starlark.MakeInt(offset + i.length(s[:n]))
			}
			if strings.HasSuffix(name, "index") {
				i.valueError("substring not found")
			}
			return starlark.MakeInt(-1)
		})
	}
	stringMethod("count self sub start? end?", func(i *Interpreter, s string, a arguments) value {
		s, _ = i.window(s, a[2], a[3])
		return starlark.MakeInt(i.occurrences(s, i.text(a[1])))
	})
	for name, has := range map[string]func(s, affix string) bool{"startswith": strings.HasPrefix, "endswith": strings.HasSuffix} {
		stringMethod(name+" self affix start? end?", func(i *Interpreter, s string, a arguments) value {
			s, _ = i.window(s, a[2], a[3])
			affixes, ok := a[1].(starlark.Tuple)
			if !ok {
				affixes = starlark.Tuple{a[1]}
			}
			i.charge(len(affixes))
			return starlark.Bool(slices.ContainsFunc(affixes, func(affix value) bool { return has(s, i.scanned(affix)) }))
		})
	}
	stringMethod("replace self old new count?", func(i *Interpreter, s string, a arguments) value {
		old, replacement := i.text(a[1]), i.text(a[2])
		n := i.occurrences(s, old)
		if given(a[3]) && i.size(a[3]) >= 0 {
			n = min(n, i.size(a[3]))
		}
		i.chargeBytes(len(s) + product(n, bytesPerUnit+len(replacement)))
		return starlark.String(strings.Replace(s, old, replacement, n))
	})
}

func (i *Interpreter) search(s, sub string, last bool) int {
	if i.chargeSearch(s, sub); last {
		return strings.LastIndex(s, sub)
	}
	return strings.Index(s, sub)
}

func (i *Interpreter) occurrences(s, sub string) int {
	i.chargeSearch(s, sub)
	return strings.Count(s, sub)
}

// The methods of strings that split and join.
func init() {
	stringMethod("join self iterable", func(i *Interpreter, s string, a arguments) value { return i.join(s, a[1]) })
	for prefix, fromRight := range map[string]bool{"": false, "r": true} {
		stringMethod(prefix+"split self sep? maxsplit?", func(i *Interpreter, s string, a arguments) value {
			return i.split(s, a[1], i.size(or(a[2], starlark.MakeInt(-1))), fromRight)
		})
		stringMethod(prefix+"partition self sep", func(i *Interpreter, s string, a arguments) value {
			separator, empty := i.separator(a[1]), starlark.String("")
			if n := i.search(s, separator, fromRight); n >= 0 {
				return starlark.Tuple{starlark.String(s[:n]), a[1], starlark.String(s[n+len(separator):])}
			} else if fromRight {
				return starlark.Tuple{empty, empty, a[0]}
			}
			return starlark.Tuple{a[0], empty, empty}
		})
	}
	stringMethod("splitlines self keepends?", func(i *Interpreter, s string, a arguments) value {
		i.charge(len(s) / 2)
		var lines []value
		for s != "" {
			i.charge(pieceUnits)
			end, next := len(s), len(s)
			if n := strings.IndexAny(s, "\n\v\f\r\x1c\x1d\x1e\u0085\u2028\u2029"); n >= 0 {
				_, size := utf8.DecodeRuneInString(s[n:])
				if end, next = n, n+size; strings.HasPrefix(s[n:], "\r\n") {
					next++
				}
			}
			if truth(a[1]) {
				end = next
			}
			lines, s = append(lines, starlark.String(s[:end])), s[next:]
		}
		return starlark.NewList(lines)
	})
	stringMethod("format self *args **keywords", func(i *Interpreter, s string, a arguments) value {
		f := formatter{i: i, args: a[1].(starlark.Tuple), keywords: i.update(i.newDict(), a[2])}
		return starlark.String(f.expand(s, false))
	})
}

// pieceUnits is the cost of each string in the result of a split.
const pieceUnits = 4

func (i *Interpreter) separator(v value) string {
	s := i.text(v)
	if s == "" {
		i.valueError("empty separator")
	}
	return s
}

// split splits s at most limit times, or without limit if that is negative.
func (i *Interpreter) split(s string, sep value, limit int, fromRight bool) value {
	// find returns the bounds of the next separator, or a negative start.
	var find func() (start, end int)
	trim := func() {}
	if given(sep) {
		separator, index := i.separator(sep), strings.Index
		if i.chargeSearch(s, separator); fromRight {
			index = strings.LastIndex
		}
		find = func() (int, int) { n := index(s, separator); return n, n + len(separator) }
	} else {
		index, trimFunc := strings.IndexFunc, strings.TrimLeftFunc
		if i.charge(len(s) / 2); fromRight {
			index, trimFunc = strings.LastIndexFunc, strings.TrimRightFunc
		}
		trim = func() { s = trimFunc(s, isSpace) }
		find = func() (int, int) {
			n := index(s, isSpace)
			_, size := utf8.DecodeRuneInString(s[max(n, 0):])
			return n, n + size
		}
	}
	var pieces []value
	for trim(); len(pieces) != limit; trim() {
		i.charge(pieceUnits)
		start, end := find()
		if start < 0 {
			break
		}
		piece, rest := s[:start], s[end:]
		if fromRight {
			piece, rest = rest, piece
		}
		pieces, s = append(pieces, starlark.String(piece)), rest
	}
	if s != "" || given(sep) {
		pieces = append(pieces, starlark.String(s))
	}
	if fromRight {
		slices.Reverse(pieces)
	}
	return starlark.NewList(pieces)
}

// The methods of strings that trim and pad.
func init() {
	for name, trim := range map[string]func(string, func(rune) bool) string{
		"strip": strings.TrimFunc, "lstrip": strings.TrimLeftFunc, "rstrip": strings.TrimRightFunc,
	} {
		stringMethod(name+" self chars?", func(i *Interpreter, s string, a arguments) value {
			return starlark.String(trim(s, func(r rune) bool {
				if i.charge(1); given(a[1]) {
					return strings.ContainsRune(i.scanned(a[1]), r)
				}
				return isSpace(r)
			}))
		})
	}
	for name, trim := range map[string]func(s, affix string) string{"removeprefix": strings.TrimPrefix, "removesuffix": strings.TrimSuffix} {
		stringMethod(name+" self affix", func(i *Interpreter, s string, a arguments) value {
			return starlark.String(trim(s, i.scanned(a[1])))
		})
	}
	for name, align := range map[string]byte{"ljust": '<', "rjust": '>', "center": '^'} {
		stringMethod(name+" self width fillchar?", func(i *Interpreter, s string, a arguments) value {
			format := spec{width: i.size(a[1]), fill: i.text(or(a[2], starlark.String(" ")))}
			if i.length(format.fill) != 1 {
				i.typeError("The fill character must be exactly one character long")
			}
			if n := i.length(s); align == '^' && format.width > n && format.width%2 == 1 && n%2 == 0 {
				s = format.fill + s // unlike a format, center puts the odd character on the left here
			}
			return starlark.String(i.pad("", s, format, align))
		})
	}
	stringMethod("zfill self width", func(i *Interpreter, s string, a arguments) value {
		digits := cursor(s)
		digits.take("+-")
		return starlark.String(i.pad(s[:len(s)-len(digits)], string(digits), spec{width: i.size(a[1]), zero: true}, '='))
	})
}
