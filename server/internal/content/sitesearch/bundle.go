package sitesearch

// A Bundle is everything that a browser needs to search a site without its server. An export writes it as JSON.
type Bundle struct {
	Corpus      Corpus
	Results     []string          // HTML, parallel to Corpus.Entries
	Definitions map[string]string // HTML, by the term's anchor
	Words       Words
}

// Searcher indexes the bundle, and returns a function that answers a query with the same HTML as the server.
func (b *Bundle) Searcher() func(query string) string {
	x := New(b.Corpus)
	return func(query string) string {
		r := x.Search(Trim(query))
		l := Listing{Uncovered: r.Uncovered, Partial: r.Partial, Corrections: r.Corrections}
		for _, t := range r.Terms {
			l.Definitions = append(l.Definitions, b.Definitions[t.Anchor])
			if x.illustrates(t) {
				l.Figures++
			}
		}
		for _, at := range r.Found {
			l.Found = append(l.Found, b.Results[at])
		}
		if r.Planned >= 0 {
			l.Planned = x.Entries[r.Planned].Topic
		}
		return l.HTML(b.Words)
	}
}
