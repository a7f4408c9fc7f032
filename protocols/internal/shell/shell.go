// Package shell writes the commands that a test prints for its reader to paste.
package shell

import (
	"regexp"
	"runtime"
	"strings"
)

var plain = regexp.MustCompile(`^[\w./=:,-]+$`)

// Line joins words with spaces, and quotes those that the machine's shell would otherwise split or expand.
func Line(words ...string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = quote(word)
	}
	return strings.Join(quoted, " ")
}

func quote(word string) string {
	switch {
	case plain.MatchString(word):
		return word
	case runtime.GOOS == "windows":
		return `"` + word + `"`
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}
