package classes

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"quorumlab/protocols/play/roomlog"
)

// nameSuffix matches a word that follows a name without being part of it.
var nameSuffix = regexp.MustCompile(`^((?i:jr|sr|jnr|snr|ph\.?d|esq)|II|III|IV)\.?$`)

// spokenOrder returns a name's words with the given name first, even for "Family, Given", and without suffixes.
func spokenOrder(name string) (words []string) {
	for part := range strings.SplitSeq(name, ",") {
		var kept []string
		for word := range strings.FieldsSeq(part) {
			isFirst := len(words)+len(kept) == 0
			if isFirst || !nameSuffix.MatchString(word) && unicode.IsLetter([]rune(word)[0]) { // not a student number either
				kept = append(kept, word)
			}
		}
		words = append(kept, words...)
	}
	return words
}

// shortName returns the given name and the family name's initial. It leaves space for a number that makes it unique in a room.
func shortName(name string) string {
	words := spokenOrder(name)
	if len(words) == 0 {
		return "Student"
	}
	first, last := []rune(words[0]), []rune(words[len(words)-1])
	short := string(first[:min(len(first), roomlog.NameMax-len(" O. 499"))])
	if len(words) > 1 && unicode.IsLetter(last[0]) {
		short += " " + string(last[0]) + "."
	}
	if !roomlog.Legible(short) { // cutting can leave a joiner at the end
		return "Student"
	}
	return short
}

// spellings returns a name's keys. Two names share one if they differ only in lookalike letters, case, accents and punctuation, and in
// either spaces or the order of their words. That is a reason to ask the teacher, never to merge.
func (s Store) spellings(name string) []string {
	plain := strings.Map(func(c rune) rune {
		if unicode.Is(unicode.Mn, c) && unicode.Is(unicode.Diacritic, c) || c == '\'' || c == '’' {
			return -1
		}
		return c
	}, norm.NFD.String(name))
	words := strings.FieldsFunc(plain, func(c rune) bool { return unicode.IsSpace(c) || unicode.IsPunct(c) })
	for i, word := range words {
		words[i] = s.Skeleton(word)
	}
	return []string{strings.Join(words, ""), strings.Join(slices.Sorted(slices.Values(words)), "")}
}
