package label

import (
	"bytes"
	"strconv"
	"strings"
)

// The first bytes of the types of RESP2 and RESP3, Redis's serialization protocol.
const (
	respLines      = "+-:_#,(" // status, error, integer, null, Boolean, double, big number
	respBlobs      = "$!="     // string, error, verbatim string
	respAggregates = "*%~>|"   // array, map, set, push, attributes
	respErrors     = "-!"
)

// wordsMax is more words than a detail has room for.
const wordsMax = detailMax / 2

// A respValue is the start of one outermost value. Its aggregates are flattened, and its attributes are left out.
type respValue struct {
	kind     byte       // 0 until the first line is complete
	words    []respWord // the first wordsMax that are complete
	count    int        // of all complete words
	mixed    bool       // it has an element that is not a string, which no command has
	complete bool
}

type respWord struct {
	kind  byte   // '_' for every kind of null
	start []byte // up to excerptMax bytes
	size  int
}

func (v *respValue) is(kinds string) bool { return strings.IndexByte(kinds, v.kind) >= 0 }

// word returns the start of a word, or "" if there is none.
func (v *respValue) word(i int) string {
	if i >= len(v.words) {
		return ""
	}
	return string(v.words[i].start)
}

// String formats a word, in quotes only if its end would be unclear.
func (w respWord) String() string {
	if w.kind == '_' {
		return "(nil)"
	}
	text, ok := excerptOf(w.start, w.size)
	isBlob := strings.IndexByte(respBlobs, w.kind) >= 0
	if ok && isBlob && (text == "" || strings.ContainsAny(text, " \t\r\n")) {
		return `"` + text + `"`
	}
	return text
}

// A respReader splits a stream into values, in bounded memory.
type respReader struct {
	value respValue
	line  []byte      // the unfinished line, up to excerptMax bytes
	open  []respLevel // the unfinished aggregates, outermost first
	blob  *respWord   // the unfinished string
	left  int         // bytes of it
}

type respLevel struct {
	left       int // elements
	attributes bool
}

// read consumes data up to the end of a value. After a complete value, it begins a new one.
func (r *respReader) read(data []byte) (rest []byte, ok bool) {
	if r.value.complete {
		r.value = respValue{}
	}
	for len(data) > 0 && !r.value.complete {
		if r.left > 0 {
			n := min(r.left, len(data))
			fill(&r.blob.start, excerptMax, data[:n])
			r.left -= n
			data = data[n:]
			continue
		}
		piece, after, complete := bytes.Cut(data, []byte("\n"))
		fill(&r.line, excerptMax, piece)
		data = after
		if complete && !r.endLine() {
			return nil, false
		}
	}
	return data, true
}

func (r *respReader) endLine() bool {
	clipped := len(r.line) == excerptMax
	line, terminated := bytes.CutSuffix(r.line, []byte("\r"))
	r.line = r.line[:0]
	switch {
	case !terminated && !clipped:
		return false
	case r.blob == nil:
		return len(line) > 0 && r.begin(line[0], line[1:], clipped)
	case len(line) > 0: // the string is longer than it said
		return false
	}
	word := *r.blob
	r.blob = nil
	r.addWord(word)
	return true
}

// begin reads the first line of a value or an element.
func (r *respReader) begin(kind byte, text []byte, clipped bool) bool {
	if len(r.open) == 0 && kind != '|' {
		r.value.kind = kind
	} else if kind != '$' {
		r.value.mixed = true
	}
	if strings.IndexByte(respLines, kind) >= 0 {
		word := respWord{kind, bytes.Clone(text), len(text)}
		if clipped {
			word.size++
		}
		r.addWord(word)
		return true
	}
	n, err := strconv.ParseInt(string(text), 10, 31) // Redis doesn't send RESP3's streamed types, whose length is "?"
	switch {
	case err != nil || n < -1 || strings.IndexByte(respBlobs+respAggregates, kind) < 0:
		return false
	case n == -1:
		r.addWord(respWord{kind: '_'})
	case strings.IndexByte(respBlobs, kind) >= 0:
		r.blob, r.left = &respWord{kind: kind, size: int(n)}, int(n)
	default:
		r.beginAggregate(kind, int(n))
	}
	return len(r.open) <= depthMax
}

func (r *respReader) beginAggregate(kind byte, n int) {
	if kind == '%' || kind == '|' {
		n *= 2
	}
	if n > 0 {
		r.open = append(r.open, respLevel{left: n, attributes: kind == '|'})
	} else if kind != '|' {
		r.endElement()
	}
}

func (r *respReader) addWord(word respWord) {
	var inAttributes bool
	for _, level := range r.open {
		inAttributes = inAttributes || level.attributes
	}
	if !inAttributes {
		r.value.count++
		if len(r.value.words) < wordsMax {
			r.value.words = append(r.value.words, word)
		}
	}
	r.endElement()
}

// endElement closes the aggregates that an element completes. Attributes precede an element and don't count as one.
func (r *respReader) endElement() {
	for len(r.open) > 0 {
		last := &r.open[len(r.open)-1]
		last.left--
		if last.left > 0 {
			return
		}
		r.open = r.open[:len(r.open)-1]
		if last.attributes {
			return
		}
	}
	r.value.complete = true
}
