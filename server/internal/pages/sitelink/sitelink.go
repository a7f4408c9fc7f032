// Package sitelink finds a page's links to its own site. User text cannot be mistaken for one, because pages escape its quotation marks.
package sitelink

import (
	"bytes"
	"iter"
	"slices"
)

var attributes = [][]byte{[]byte(" href="), []byte(" src="), []byte(" action="), []byte(" more=")}

// all yields the offset and the value of each link attribute that starts with one slash. The HTML may be inside a JSON string.
// It searches for a literal, because a regular expression for this took a fifth of the time of an export.
func all(html []byte) iter.Seq2[int, []byte] {
	return func(yield func(int, []byte) bool) {
		for at := 0; ; {
			quote := bytes.Index(html[at:], []byte(`"/`))
			if quote < 0 {
				return
			}
			at += quote + 1
			before := bytes.TrimSuffix(html[:at-1], []byte(`\`))
			if !slices.ContainsFunc(attributes, func(name []byte) bool { return bytes.HasSuffix(before, name) }) {
				continue
			}
			value, _, closed := bytes.Cut(html[at:], []byte(`"`))
			if !closed || bytes.HasPrefix(value, []byte("//")) || bytes.HasPrefix(value, []byte(`/\`)) { // browsers read both as another host
				continue
			}
			if !yield(at, value) {
				return
			}
			at += len(value) + 1
		}
	}
}

// Prefix returns a copy of html in which each link starts with base.
func Prefix(html []byte, base string) []byte {
	out, copied := make([]byte, 0, len(html)), 0
	for at := range all(html) {
		out, copied = append(append(out, html[copied:at]...), base...), at
	}
	return append(out, html[copied:]...)
}

// Paths returns the links without their queries and fragments. They are still escaped.
func Paths(html []byte) (paths []string) {
	for _, link := range all(html) {
		if end := bytes.IndexAny(link, "?#"); end >= 0 {
			link = link[:end]
		}
		paths = append(paths, string(link))
	}
	return paths
}
