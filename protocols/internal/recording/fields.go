package recording

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// fields reads the words of one line in order, and keeps the first error. After an error, its methods return zero values.
type fields struct {
	words []engine.Word
	err   error
}

func (f *fields) fail(err error) {
	if f.err == nil {
		f.err = err
	}
}

func (f *fields) failf(format string, args ...any) { f.fail(say.Errorf(format, args...)) }

func (f *fields) next(what string) string {
	switch {
	case f.err != nil:
	case len(f.words) == 0:
		f.failf("expected %s, but the line ends", what)
	case len(f.words[0].Value) > TextMax:
		f.failf("%s is longer than the limit of %d bytes", what, TextMax)
	case f.words[0].Key != "":
		f.failf("expected %s, not %s", what, excerpt(f.words[0].String()))
	default:
		value := f.words[0].Value
		f.words = f.words[1:]
		return value
	}
	return ""
}

// filled reads a text that is not empty.
func (f *fields) filled(what string) string {
	text := f.next(what)
	if text == "" {
		f.failf("%s is empty", what)
	}
	return text
}

func (f *fields) optional() string {
	if len(f.words) == 0 {
		return ""
	}
	return f.next("a text")
}

func oneOf[T ~string](f *fields, what string, choices ...T) T {
	word := T(f.next(what))
	if slices.Contains(choices, word) {
		return word
	}
	names := make([]string, len(choices))
	for i, c := range choices {
		names[i] = string(c)
	}
	f.failf("expected %s, not %s", engine.OneOf(names), excerpt(string(word)))
	return ""
}

func (f *fields) number(what, prefix string, bits int) uint64 {
	word := f.next(what)
	digits, ok := strings.CutPrefix(word, prefix)
	n, err := strconv.ParseUint(digits, 10, bits)
	if !ok || err != nil {
		f.failf("expected %s such as %s1, not %s", what, prefix, excerpt(word))
		return 0
	}
	return n
}

// newID reads the ID that follows the count IDs so far.
func (f *fields) newID(prefix string, count int) int {
	if id := int(f.number("an ID", prefix, 31)); id != count+1 {
		f.failf("expected %s%d, not %s%d; a line is missing or repeated", prefix, count+1, prefix, id)
	}
	return count + 1
}

// oldID reads one of the count IDs so far.
func (f *fields) oldID(prefix string, count int) int {
	id := int(f.number("an ID", prefix, 31))
	if id < 1 || id > count {
		f.failf("no earlier line introduces %s%d", prefix, id)
	}
	return id
}

func excerpt(word string) string { return engine.Quote(Clip(word, 60)) }
