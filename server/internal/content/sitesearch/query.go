package sitesearch

import (
	"slices"
	"strings"

	"quorumlab/server/internal/content/finder"
	"quorumlab/server/internal/content/glossary"
)

const (
	phraseMax      = 5 // words in the longest name of a term or gap
	definitionsMax = 2 // enough for "X vs Y"
)

// queryMax is how many bytes of a query are read. The search field takes no more.
const queryMax = 200

// Trim returns the part of a query that is searched for.
func Trim(query string) string {
	if len(query) > queryMax {
		query = strings.ToValidUTF8(query[:queryMax], "")
	}
	return strings.TrimSpace(query)
}

// corrected returns the words of a query with the finder's spelling corrections applied.
func corrected(question string, corrections []finder.Taken) []string {
	words := glossary.Words(question)
	for _, c := range corrections {
		for i := range words {
			if words[i] == c.Asked {
				words[i] = c.For
			}
		}
	}
	return words
}

// termsIn returns the glossary terms that a query is about. A query that consists of terms is about them. If it has other words
// too, only phrases and acronyms count, and they must make up half of it: "ISR shrinking" is about the ISR, but "my leader lost a
// write" does not ask what a leader is.
func (x *Index) termsIn(words []string) []*glossary.Term {
	var all, specific []*glossary.Term
	matched, other := 0, 0
	for len(words) > 0 {
		t, n := longestTerm(words)
		switch {
		case t == nil:
			if !x.isContext(words[0]) {
				other++
			}
		case slices.Contains(all, t), n == 1 && x.qualifiesNext(words):
		case n > 1 || isAcronym(t, words[0]):
			all, specific, matched = append(all, t), append(specific, t), matched+n
		default:
			all = append(all, t)
		}
		words = words[max(n, 1):]
	}
	switch {
	case other == 0:
		return all[:min(len(all), definitionsMax)]
	case matched >= other:
		return specific[:min(len(specific), definitionsMax)]
	}
	return nil
}

// qualifiesNext reports whether the first word names a protocol and a term follows it, as in "Raft log matching".
func (x *Index) qualifiesNext(words []string) bool {
	next, _ := longestTerm(words[1:])
	return slices.Contains(x.Protocols, words[0]) && next != nil
}

// longestTerm returns the term with the longest name at the start of words, and the number of words in that name.
func longestTerm(words []string) (*glossary.Term, int) {
	for n := min(len(words), phraseMax); n > 0; n-- {
		if t, ok := glossary.Builtin().Lookup(strings.Join(words[:n], " ")); ok {
			return t, n
		}
	}
	return nil, 0
}

// isAcronym reports whether word is a name that the term spells in capitals, such as "ISR".
func isAcronym(t *glossary.Term, word string) bool {
	return slices.Contains(t.Names(), strings.ToUpper(word))
}

// isContext reports whether a word only frames a query: a stop word, a generic noun or a protocol's name.
func (x *Index) isContext(word string) bool {
	return slices.Contains(x.Protocols, word) || finder.IsStopWord(word) || slices.Contains(strings.Fields("algorithm model pattern problem protocol"), word)
}
