package schema

import (
	"strconv"
	"unicode/utf8"

	"quorumlab/protocols/engine"
)

// Source is the text of a scenario or an export. Unlike in other strings, node IDs in it are not replaced with names.
type Source string

// A Dictionary encodes as an object, with its entries in order.
type Dictionary []struct{ Key, Value string }

// Add appends an entry.
func (d *Dictionary) Add(key, value string) { *d = append(*d, Dictionary{{key, value}}...) }

// A Writer appends JSON values to a buffer. The key that its methods take is a member's encoded name with its colon, such as `"t":`, or
// empty for a value that has no name.
type Writer struct {
	buf   []byte // every complete value is followed by a comma
	names *engine.Protocol
}

// NewWriter returns a writer that reuses buf's memory. names is as in [Request].
func NewWriter(buf []byte, names *engine.Protocol) *Writer {
	if names != nil && names.System == nil && names.Recorded == nil {
		names = nil // it would replace nothing
	}
	return &Writer{buf[:0], names}
}

// Bytes returns the values written, separated by commas.
func (w *Writer) Bytes() []byte { return w.buf[:max(0, len(w.buf)-1)] }

// Open begins an object or an array.
func (w *Writer) Open(key string, bracket byte) { w.buf = append(append(w.buf, key...), bracket) }

// Close ends an object or an array.
func (w *Writer) Close(bracket byte) {
	if last := len(w.buf) - 1; w.buf[last] == ',' {
		w.buf = w.buf[:last]
	}
	w.buf = append(w.buf, bracket, ',')
}

// Raw writes text that is already JSON.
func (w *Writer) Raw(key, text string) { w.buf = append(append(append(w.buf, key...), text...), ',') }

// Int writes a number.
func (w *Writer) Int(key string, n int64) {
	if w.buf = append(w.buf, key...); uint64(n) < 10 { // most are, and a call is expensive in WebAssembly
		w.buf = append(w.buf, '0'+byte(n), ',')
		return
	}
	w.buf = append(strconv.AppendInt(w.buf, n, 10), ',')
}

// Bool writes true or false.
func (w *Writer) Bool(key string, on bool) { w.Raw(key, strconv.FormatBool(on)) }

// String writes a string, with names in place of node IDs.
func (w *Writer) String(key, s string) {
	if w.names != nil {
		s = w.names.Display(s)
	}
	w.buf = append(appendString(append(w.buf, key...), s), ',')
}

func (w *Writer) source(key string, s Source) {
	w.buf = append(appendString(append(w.buf, key...), string(s)), ',')
}

func (w *Writer) strings(key string, list []string) {
	w.Open(key, '[')
	for _, s := range list {
		w.String("", s)
	}
	w.Close(']')
}

func (w *Writer) dictionary(key string, d Dictionary) {
	w.Open(key, '{')
	for _, entry := range d {
		w.buf = appendString(w.buf, entry.Key)
		w.String(":", entry.Value)
	}
	w.Close('}')
}

const hexDigits = "0123456789abcdef"

// appendString writes s as a JSON string. Broken UTF-8 becomes the replacement character.
func appendString(b []byte, s string) []byte {
	b = append(b, '"')
	start := 0
	for i := 0; i < len(s); {
		c := s[i]
		if c < utf8.RuneSelf {
			if c >= ' ' && c != '"' && c != '\\' {
				i++
				continue
			}
			b = append(b, s[start:i]...)
			switch c {
			case '"', '\\':
				b = append(b, '\\', c)
			case '\n':
				b = append(b, '\\', 'n')
			default:
				b = append(b, '\\', 'u', '0', '0', hexDigits[c>>4], hexDigits[c&15])
			}
			i++
			start = i
			continue
		}
		r, n := utf8.DecodeRuneInString(s[i:])
		if r == utf8.RuneError && n == 1 {
			b = append(b, s[start:i]...)
			b = append(b, "\ufffd"...)
			start = i + n
		}
		i += n
	}
	b = append(b, s[start:]...)
	return append(b, '"')
}
