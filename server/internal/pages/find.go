package pages

import (
	"context"
	"errors"
	"io"
	"strings"

	"github.com/a-h/templ"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/content/sitesearch"
)

// about introduces the search, and says where it runs.
func (m Find) about() string {
	if m.Static {
		return m.Words.Static.Search
	}
	return m.Words.Find.About
}

// answers renders the results. [sitesearch.Listing] lays them out, because an exported site does the same in the browser.
func (m Find) answers() templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		a, r := &m.Answers, fragments{ctx: ctx}
		l := sitesearch.Listing{Uncovered: a.Uncovered, Partial: a.Partial, Corrections: a.Taken}
		if a.Coming != nil {
			l.Planned = a.Coming.About
		}
		for _, d := range a.Definitions {
			l.Definitions = append(l.Definitions, r.render(m.definition(d)))
			if d.Figure != nil {
				l.Figures++
			}
		}
		for _, found := range a.Found {
			l.Found = append(l.Found, r.render(m.answer(found)))
		}
		_, err := io.WriteString(w, l.HTML(m.listingWords(&r)))
		return errors.Join(r.err, err)
	})
}

// Bundle renders every result that a finder can return, for searching without a server.
func (m Find) Bundle(ctx context.Context, f *catalog.Finder) (sitesearch.Bundle, error) {
	corpus, results, definitions := f.Contents()
	r := fragments{ctx: ctx}
	b := sitesearch.Bundle{Corpus: corpus, Results: make([]string, len(results)), Definitions: map[string]string{}, Words: m.listingWords(&r)}
	for i, found := range results {
		if found.Coming == nil {
			b.Results[i] = r.render(m.answer(found))
		}
	}
	for _, d := range definitions {
		b.Definitions[d.Anchor] = r.render(m.definition(d))
	}
	return b, r.err
}

func (m Find) listingWords(r *fragments) sitesearch.Words {
	w := m.Words.Find
	return sitesearch.Words{
		One: w.Answers.One, Many: w.Answers.Other, Nothing: w.Nothing, Partial: w.Partial, Uncovered: w.Uncovered, Planned: w.Coming,
		Closest: w.Closest, Corrected: w.Taken, Suggestions: r.render(m.suggestions()),
	}
}

// fragments renders components to strings, and collects their errors.
type fragments struct {
	ctx context.Context
	err error
}

func (r *fragments) render(c templ.Component) string {
	var b strings.Builder
	r.err = errors.Join(r.err, c.Render(r.ctx, &b))
	return b.String()
}
