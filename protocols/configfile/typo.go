package configfile

import (
	"regexp"
	"strings"

	"quorumlab/protocols/engine"
)

// nearest returns the real key that name misspells, or "". It is stricter than [engine.Nearest], because a key that merely resembles a
// real one may come from a plugin or a later release: one letter may be wrong, or two missing or extra, but no digit.
func (v *vocabulary) nearest(name string) string {
	v.index()
	folded := engine.Fold(name)
	own := letters(folded)
	var near []string
	for n, other := range v.folded {
		if gap := len(other) - len(folded); gap < -2 || gap > 2 {
			continue
		}
		differences := 0
		for i, count := range letters(other) {
			differences += max(count-own[i], own[i]-count)
		}
		if differences <= 2 && digitsOf(other) == digitsOf(folded) {
			near = append(near, v.names[n])
		}
	}
	return engine.Nearest(name, near)
}

// letters counts the bytes of s, with those outside ASCII sharing slots.
func letters(s string) (counts [128]int) {
	for i := range len(s) {
		counts[s[i]&127]++
	}
	return counts
}

func digitsOf(s string) string {
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, s)
}

// wordsOnly matches what is safe to show of an unknown key. A password that has strayed onto a line can look like a key to the parser.
var wordsOnly = regexp.MustCompile(`^[a-z]{1,16}(?:[-._][a-z]{1,16}){1,9}$`)
