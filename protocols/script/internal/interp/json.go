package interp

import (
	"fmt"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"go.starlark.net/starlark"
)

// The characters that JSON escapes with a letter, and those letters.
const jsonEscaped, jsonEscapes = "\"\\\b\f\n\r\t/", `"\bfnrt/`

// A jsonWriter runs one call of json.dumps.
type jsonWriter struct {
	i                *Interpreter
	out              strings.Builder
	comma, colon     string
	indent, fallback value // nil if not given
	sorted, unicode  bool
	fallbacks        int // nested calls of fallback
}

func (w *jsonWriter) write(s string) {
	w.i.charge(1 + len(s)/2)
	w.out.WriteString(s)
}

func (w *jsonWriter) quote(s string) {
	w.write(`"`)
	for _, r := range s {
		if n := strings.IndexRune(jsonEscaped, r); n >= 0 && r != '/' {
			w.write(`\` + jsonEscapes[n:n+1])
		} else if r >= ' ' && (r < 0x7f || w.unicode) {
			w.write(string(r))
		} else {
			for _, unit := range utf16.AppendRune(nil, r) {
				w.write(fmt.Sprintf(`\u%04x`, unit))
			}
		}
	}
	w.write(`"`)
}

// scalar returns the text of None, a bool or a number, or else "".
func (w *jsonWriter) scalar(v value) string {
	if v != starlark.None && !isNumber(v) {
		return ""
	}
	s := w.i.repr(v)
	if word, ok := jsonWords[s]; ok {
		return word
	}
	return s
}

var jsonWords = map[string]string{"None": "null", "True": "true", "False": "false", "nan": "NaN", "inf": "Infinity", "-inf": "-Infinity"}

func (w *jsonWriter) value(v value, depth int) {
	i := w.i
	i.checkDepth(depth)
	v = Plain(v)
	d, isDict := asDict(v)
	if s, ok := v.(starlark.String); ok {
		w.quote(string(s))
	} else if s := w.scalar(v); s != "" {
		w.write(s)
	} else if isDict {
		keys := i.elements(d)
		if w.sorted {
			keys = i.sorted(d, nil, false)
		}
		w.sequence("{", "}", keys, depth, func(key value) {
			text, ok := starlark.AsString(Plain(key))
			if !ok {
				if text = w.scalar(Plain(key)); text == "" {
					i.typeError("keys must be str, int, float, bool or None, not %s", TypeName(key))
				}
			}
			w.quote(text)
			w.write(w.colon)
			w.value(i.item(d, key), depth+1)
		})
	} else if is[*starlark.List](v) || is[starlark.Tuple](v) {
		w.sequence("[", "]", i.elements(v), depth, func(element value) { w.value(element, depth+1) })
	} else if given(w.fallback) {
		w.checkedFallback(v, depth)
	} else {
		i.typeError("Object of type %s is not JSON serializable", TypeName(v))
	}
}

// checkedFallback writes what the function default makes of v. That may need the function again, but not for ever.
func (w *jsonWriter) checkedFallback(v value, depth int) {
	w.i.checkDepth(w.fallbacks)
	w.fallbacks++
	w.value(w.i.call(w.fallback, v), depth)
	w.fallbacks--
}

func (w *jsonWriter) sequence(open, end string, elements []value, depth int, write func(value)) {
	newLine := func(depth int) {
		if given(w.indent) && len(elements) > 0 {
			w.write("\n" + w.i.text(w.i.repeat(w.indent, starlark.MakeInt(depth))))
		}
	}
	w.write(open)
	for n, element := range elements {
		if n > 0 {
			w.write(w.comma)
		}
		newLine(depth + 1)
		write(element)
	}
	newLine(depth)
	w.write(end)
}

func (i *Interpreter) dumps(v, options value) value {
	w := &jsonWriter{i: i, comma: ", ", colon: ": "}
	settings := i.update(i.newDict(), options)
	option := func(name string) value { return i.remove(settings, starlark.String(name)) }
	w.sorted, w.unicode, w.fallback = truth(option("sort_keys")), !truth(or(option("ensure_ascii"), starlark.True)), option("default")
	if w.indent = option("indent"); given(w.indent) {
		if w.comma = ","; !is[starlark.String](w.indent) {
			w.indent = i.repeat(starlark.String(" "), w.indent)
		}
	}
	if separators := option("separators"); given(separators) {
		pair := i.unpack(separators, "(..)").(starlark.Tuple)
		w.comma, w.colon = i.text(pair[0]), i.text(pair[1])
	}
	for name := range settings.Entries() {
		i.fail("json.dumps() takes only default, ensure_ascii, indent, separators and sort_keys, not %s", Repr(name, quotedMax))
	}
	w.value(v, 0)
	return starlark.String(w.out.String())
}

// A jsonReader runs one call of json.loads.
type jsonReader struct {
	i          *Interpreter
	text, rest string
}

func (r *jsonReader) fail(problem string) {
	before := r.text[:len(r.text)-len(r.rest)]
	column := utf8.RuneCountInString(before[strings.LastIndex(before, "\n")+1:]) + 1
	r.i.fail("JSONDecodeError: %s: line %d column %d (char %d)", problem, strings.Count(before, "\n")+1, column, utf8.RuneCountInString(before))
}

// accept skips white space, and then s if it is there.
func (r *jsonReader) accept(s string) (found bool) {
	r.rest, found = strings.CutPrefix(strings.TrimLeft(r.rest, " \t\n\r"), s)
	return found
}

func (r *jsonReader) expect(s, what string) {
	if !r.accept(s) {
		r.fail("Expecting " + what)
	}
}

func (r *jsonReader) sequence(end string, element func()) {
	for first := true; !r.accept(end); first = false {
		if !first {
			r.expect(",", "',' delimiter")
		}
		element()
	}
}

func (r *jsonReader) value(depth int) value {
	i := r.i
	i.charge(pieceUnits)
	i.checkDepth(depth)
	switch {
	case r.accept(`"`):
		return r.quoted()
	case r.accept("["):
		var elements []value
		r.sequence("]", func() { elements = append(elements, r.value(depth+1)) })
		return starlark.NewList(elements)
	case r.accept("{"):
		d := i.newDict()
		r.sequence("}", func() {
			r.expect(`"`, "property name enclosed in double quotes")
			key := r.quoted()
			r.expect(":", "':' delimiter")
			i.put(d, key, r.value(depth+1))
		})
		return d
	case r.accept("null"):
		return starlark.None
	case r.accept("true"):
		return starlark.True
	case r.accept("false"):
		return starlark.False
	}
	for _, word := range []string{"NaN", "Infinity", "-Infinity"} {
		if r.accept(word) {
			return i.parseFloat(word)
		}
	}
	return r.number()
}

func (r *jsonReader) number() value {
	// digits returns s without one of the prefixes and the digits after it, or s itself if there are none.
	digits := func(s string, prefixes ...string) string {
		for _, prefix := range prefixes {
			after, ok := strings.CutPrefix(s, prefix)
			if rest := strings.TrimLeft(after, "0123456789"); ok && len(rest) < len(after) {
				return rest
			}
		}
		return s
	}
	start := r.rest
	afterWhole, zero := strings.CutPrefix(strings.TrimPrefix(start, "-"), "0")
	if !zero {
		if afterWhole = digits(start, "-", ""); len(afterWhole) == len(start) {
			r.fail("Expecting value")
		}
	}
	r.rest = digits(digits(afterWhole, "."), "e", "e+", "e-", "E", "E+", "E-")
	text := start[:len(start)-len(r.rest)]
	if len(r.rest) == len(afterWhole) {
		return r.i.parseInt(text, 10)
	}
	return r.i.parseFloat(text)
}

// quoted reads a string after its opening quote.
func (r *jsonReader) quoted() value {
	var units []uint16
	for {
		c, size := utf8.DecodeRuneInString(r.rest)
		switch {
		case size == 0:
			r.fail("Unterminated string")
		case c < ' ':
			r.fail("Invalid control character at")
		case c == '"':
			r.rest = r.rest[1:]
			return starlark.String(utf16.Decode(units))
		case c != '\\':
			units = utf16.AppendRune(units, c)
		case len(r.rest) > 1 && strings.IndexByte(jsonEscapes, r.rest[1]) >= 0:
			units, size = append(units, uint16(jsonEscaped[strings.IndexByte(jsonEscapes, r.rest[1])])), 2
		default:
			size = min(len(`\u0000`), len(r.rest))
			unit, err := strconv.ParseUint(strings.TrimPrefix(r.rest[:size], `\u`), 16, 16)
			if err != nil {
				r.fail(`Invalid \escape`)
			}
			units = append(units, uint16(unit))
		}
		r.rest = r.rest[size:]
	}
}

func init() {
	library("json").define("dumps obj **options", func(i *Interpreter, a arguments) value { return i.dumps(a[0], a[1]) })
	library("json").define("loads s", func(i *Interpreter, a arguments) value {
		r := &jsonReader{i: i, text: i.text(a[0]), rest: i.text(a[0])}
		i.charge(len(r.text))
		v := r.value(0)
		if r.accept(""); r.rest != "" {
			r.fail("Extra data")
		}
		return v
	})
}
