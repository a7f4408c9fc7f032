package finder

// A Fit says how literally a document has a query's words: synonyms don't count. Unlike scores, the fits of matches from different
// indexes can be compared.
type Fit int

// The fits, from worst to best.
const (
	Loose     Fit = iota // a word is missing, or is only in the document's Text
	Mentioned            // every word is in its names, questions or summary
	Asked                // every word is in its names or questions
	Named                // every word is in its names
)

// fit returns the fit of the query's word that fits worst.
func (t document) fit(terms []term) Fit {
	worst := Named
	for _, q := range terms {
		best := Loose
		for _, stem := range q.literal {
			best = max(best, t.fitOf(stem))
		}
		worst = min(worst, best)
	}
	return worst
}

func (t document) fitOf(stem string) Fit {
	switch {
	case t.names[stem]:
		return Named
	case t.counts[stem] >= inAsked: // more than inSays and inText together
		return Asked
	case t.counts[stem] >= inSays:
		return Mentioned
	}
	return Loose
}
