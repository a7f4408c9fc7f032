// Package textfile has helpers for the names and texts of source files.
package textfile

import (
	"path"
	"strings"
)

// IsProgram reports whether a file name ends in .py or .star, in any case.
func IsProgram(name string) bool {
	ext := strings.ToLower(path.Ext(name))
	return ext == ".py" || ext == ".star"
}

// Clip shortens a text to at most n bytes and an ellipsis, without splitting a character.
func Clip(text string, n int) string {
	if len(text) <= n {
		return text
	}
	return strings.ToValidUTF8(text[:n], "") + "…"
}
