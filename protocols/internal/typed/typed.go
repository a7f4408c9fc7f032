// Package typed normalizes the Unicode look-alikes that phones, word processors and international keyboards substitute for ASCII
// characters. Package scenario applies it to whole texts.
package typed

import (
	"strings"
	"unicode/utf8"
)

func isQuote(r rune) bool { return strings.ContainsRune("“”„‟″＂", r) }

// Quote returns the length in bytes of the typographic double quote at the start of s, or 0 if there is none.
func Quote(s string) int {
	if r, n := utf8.DecodeRuneInString(s); n > 1 && isQuote(r) {
		return n
	}
	return 0
}

// ASCII replaces look-alikes in s with ASCII: dashes and minus signs become a hyphen, both micro signs become u, and full-width
// characters become their narrow forms. Use it for names and numbers, never for free text.
func ASCII(s string) string {
	for i := range len(s) {
		if s[i] >= utf8.RuneSelf {
			return strings.Map(plain, s)
		}
	}
	return s
}

func plain(r rune) rune {
	switch {
	case r >= '‐' && r <= '―', r == '−':
		return '-'
	case r == 'µ', r == 'μ':
		return 'u'
	case r >= '！' && r <= '～':
		return r - '！' + '!'
	}
	return r
}
