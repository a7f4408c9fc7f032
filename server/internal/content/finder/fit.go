package finder

import "slices"

// A Fit says how literally a document has a query's words: synonyms don't count. Unlike scores, the fits of matches from different
// indexes can be compared.
type Fit int

// The fits, from worst to best.
const (
	Loose     Fit = iota // a word is missing, or is only in the document's Text
	Mentioned            // every word is in its names, questions or summary
	Named                // every word is in its names or questions
)

func (t document) fit(terms []term) Fit {
	has := func(q term, weight float64) bool {
		return slices.ContainsFunc(q.literal, func(stem string) bool { return t.counts[stem] >= weight })
	}
	fit := Named
	for _, q := range terms {
		if !has(q, inSays) {
			return Loose
		}
		if !has(q, inAsked) {
			fit = Mentioned
		}
	}
	return fit
}
