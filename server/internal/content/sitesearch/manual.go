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

// addManual adds the pages and sections of the manual that have every word of a query. They come first if they fit it better than
// anything else, unless a lesson or a definition answers it. main is the answer of the main index.
func (x *Index) addManual(r *Results, query string, main finder.Answer) {
	ranked := x.manual.Find(query)
	matches := slices.DeleteFunc(ranked.Matches, func(m finder.Match) bool { return m.Fit == finder.Loose })
	// A spelling correction that only this small index needs is probably wrong.
	if len(matches) == 0 || len(ranked.Taken) > len(r.Corrections) {
		return
	}
	slices.SortStableFunc(matches, func(a, b finder.Match) int { return cmp.Compare(b.Fit, a.Fit) })
	if len(ranked.Taken) < len(r.Corrections) { // the word is not misspelled: only the manual has it
		*r, main = Results{Planned: -1, Corrections: ranked.Taken}, finder.Answer{}
	}
	otherFit := finder.Loose
	if len(main.Matches) > 0 {
		otherFit = main.Matches[0].Fit
	}
	if matches[0].Fit > otherFit && !x.explains(r) {
		r.Found, r.Partial = append(x.manualEntries(matches, manualLeadingMax), r.Found...), false
		return
	}
	// A long section mentions many things, so beside a better answer its heading must match.
	if otherFit == finder.Named || len(r.Terms) > 0 || r.Uncovered != "" {
		matches = slices.DeleteFunc(matches, func(m finder.Match) bool { return m.Fit < finder.Named })
	}
	r.Found = slices.Insert(r.Found, min(questionsAfter, len(r.Found)), x.manualEntries(matches, manualFollowingMax)...)
}

// explains reports whether the results treat the query as a concept: one that the glossary defines, a lesson teaches or the site lacks.
func (x *Index) explains(r *Results) bool {
	taught := !r.Partial && len(r.Found) > 0 && x.Entries[r.Found[0]].Kind == Lesson
	return taught || len(r.Terms) > 0 || r.Uncovered != "" || r.Planned >= 0
}

// manualEntries returns the indexes into Entries of the first matches.
func (x *Index) manualEntries(matches []finder.Match, most int) (found []int) {
	for _, m := range matches[:min(len(matches), most)] {
		found = append(found, x.firstManual+m.Thing)
	}
	return found
}
