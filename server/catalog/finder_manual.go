package catalog

import (
	"strings"
	"unicode"

	"quorumlab/server/internal/content/finder"
	"quorumlab/server/internal/content/sitesearch"
)

// WithManual adds the manual's pages and sections to the finder, and returns it. They don't affect the ranking of other results.
// Call it after [Finder.WithQuestions], and before the first query.
func (f *Finder) WithManual(pages []Page) *Finder {
	for i := range pages {
		p := &pages[i]
		all, repeated := distinctWords(p.Text)
		// People look up flags and settings, so any word of the text is enough for a match. Repeated words break ties.
		document := finder.Thing{Names: p.Name + " " + p.OtherNames, Asked: p.Asked, Says: all, Text: repeated, Worth: pageWorth}
		f.add(sitesearch.Manual, Found{Path: p.Path, Page: p}, document)
	}
	return f
}

// distinctWords returns each word of a text once, which keeps an export's index small, and those that occur at least three times.
func distinctWords(text string) (all, repeated string) {
	var once, often []string
	counts := map[string]int{}
	separates := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("-'’", r)
	}
	for word := range strings.FieldsFuncSeq(text, separates) {
		key := strings.ToLower(word)
		switch counts[key]++; counts[key] {
		case 1:
			once = append(once, word)
		case 3:
			often = append(often, word)
		}
	}
	return strings.Join(once, " "), strings.Join(often, " ")
}
