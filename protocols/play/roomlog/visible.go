package roomlog

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"quorumlab/protocols/engine"
)

// joiners are the format characters that are part of ordinary spelling: the zero-width non-joiner (Persian), the zero-width joiner
// (Indic scripts and emoji) and the Mongolian vowel separator.
const joiners = "\u200c\u200d\u180e"

// allScriptsVersion is the first log version that accepts joiners, and the longer runs of marks of scripts such as Burmese.
const allScriptsVersion = 4

// Limits on the combining marks of one letter. More would cover the line above.
const (
	accentsMax = 3 // marks that any script can use; before allScriptsVersion, all marks
	marksMax   = 5 // all nonspacing marks
)

// Printable escapes control, bidirectional and other invisible characters like [engine.Plain], but keeps the joiners that scripts and
// emoji need: those that follow a visible character and are next to a non-ASCII one.
func Printable(s string) string {
	for done := ""; ; {
		i := strings.IndexAny(s, joiners)
		if i < 0 {
			return done + engine.Plain(s)
		}
		_, size := utf8.DecodeRuneInString(s[i:])
		before, _ := utf8.DecodeLastRuneInString(s[:i])
		after, _ := utf8.DecodeRuneInString(s[i+size:])
		joiner := s[i : i+size]
		if !inked(before) || before < utf8.RuneSelf && (after < utf8.RuneSelf || !inked(after)) {
			joiner = engine.Plain(joiner)
		}
		done, s = done+engine.Plain(s[:i])+joiner, s[i+size:]
	}
}

// inked reports whether c is printable and not a space.
func inked(c rune) bool {
	return c != ' ' && c != utf8.RuneError && engine.Plain(string(c)) == string(c)
}

// visible reports whether a log of the given version accepts text as it is: without control or bidirectional characters, letters that
// look like a space, or towers of accents.
func visible(s string, version int) bool {
	old, accents, marks := version < allScriptsVersion, 0, 0
	for _, c := range s {
		switch {
		case strings.ContainsRune(joiners, c):
			if old {
				return false
			}
		case !unicode.Is(unicode.M, c):
			accents, marks = 0, 0
		case old || unicode.Is(unicode.Inherited, c):
			accents++
			marks++
		case !unicode.Is(unicode.Mc, c):
			marks++
		}
		if accents > accentsMax || marks > marksMax {
			return false
		}
	}
	return Printable(s) == s && !strings.ContainsAny(s, "\u2800\u3164\uffa0")
}

// Legible reports whether text can be a question, an option or an answer in a log of [LatestVersion].
func Legible(s string) bool { return legible(s, LatestVersion) }

// Legible reports whether text can be a question, an option or an answer in this room.
func (r *Room) Legible(s string) bool { return legible(s, r.version) }

func legible(s string, version int) bool {
	return strings.Map(drawn, s) != "" && utf8.RuneCountInString(s) <= QuestionMax && visible(s, version)
}
