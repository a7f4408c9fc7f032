package sitesearch

import (
	"cmp"
	"slices"

	"quorumlab/server/internal/content/finder"
)

// The most pages and sections of the manual among the results, if they come first and if they don't.
const (
	manualLeadingMax   = 4
	manualFollowingMax = 2
)

// addManual adds the pages and sections of the manual that have every word of a query. main is the answer of the main index.
//
// If the manual fits the query better than anything else, it comes first, or second where the site has its own answer. Otherwise it
// follows the first few results.
func (x *Index) addManual(r *Results, query string, main finder.Answer) {
	ranked := x.manual.Find(query)
	matches := fitting(ranked.Matches, finder.Mentioned)
	// A spelling correction that only this small index needs is probably wrong.
	if len(matches) == 0 || len(ranked.Taken) > len(r.Corrections) {
		return
	}
	slices.SortStableFunc(matches, func(a, b finder.Match) int { return cmp.Compare(b.Fit, a.Fit) })
	if len(ranked.Taken) < len(r.Corrections) { // the word is not misspelled: only the manual has it
		*r, main = Results{Planned: -1, Corrections: ranked.Taken}, finder.Answer{}
	}
	better := len(r.Terms) == 0 && x.fitsBetter(matches[0], main)
	switch {
	case better && !x.isAnswered(r, main):
		matches = fitting(matches, min(matches[0].Fit, finder.Asked))
		r.Found, r.Partial = append(x.manualEntries(matches, manualLeadingMax), r.Found...), false
	case better:
		r.Found = slices.Insert(r.Found, min(1, len(r.Found)), x.manualEntries(matches, 1)...)
	default:
		// A long section mentions many things, so beside a full answer its heading must match.
		if len(r.Terms) > 0 || len(r.Found) >= ResultsMax {
			matches = fitting(matches, finder.Asked)
		}
		r.Found = slices.Insert(r.Found, min(questionsAfter, len(r.Found)), x.manualEntries(matches, manualFollowingMax)...)
	}
}

// fitsBetter compares a match in the manual with the best of the main index. Of two with the query in their names, it beats a scenario.
func (x *Index) fitsBetter(m finder.Match, main finder.Answer) bool {
	if len(main.Matches) == 0 {
		return true
	}
	other := main.Matches[0]
	return m.Fit > other.Fit || m.Fit == finder.Named && x.Entries[other.Thing].Kind == Scenario
}

// isAnswered reports whether the results start with a lesson, or with a page that lists the query among its questions, or say that
// the site lacks the topic.
func (x *Index) isAnswered(r *Results, main finder.Answer) bool {
	if r.Uncovered != "" || r.Planned >= 0 {
		return true
	}
	if r.Partial || len(main.Matches) == 0 {
		return false
	}
	best := main.Matches[0]
	kind := x.Entries[best.Thing].Kind
	return kind == Lesson || kind != Scenario && best.Fit >= finder.Asked
}

// fitting removes the matches that fit worse than least.
func fitting(matches []finder.Match, least finder.Fit) []finder.Match {
	return slices.DeleteFunc(matches, func(m finder.Match) bool { return m.Fit < least })
}

// manualEntries returns the indexes into Entries of the first matches.
func (x *Index) manualEntries(matches []finder.Match, most int) (found []int) {
	for _, m := range matches[:min(len(matches), most)] {
		found = append(found, x.firstManual+m.Thing)
	}
	return found
}
