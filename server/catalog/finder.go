package catalog

import (
	"slices"
	"strings"
	"sync"

	"quorumlab/server/internal/content/finder"
	"quorumlab/server/internal/content/glossary"
	"quorumlab/server/internal/content/sitesearch"
)

// A Finder searches the glossary, lessons, protocols, scenarios and pages. If the site does not cover a topic, it says so and suggests
// the closest material.
type Finder struct {
	corpus  sitesearch.Corpus
	found   []Found // parallel to corpus.Entries
	index   func() *sitesearch.Index
	path    []Lesson
	catalog *Catalog
}

// A Page is a searchable page of the site, other than a lesson, protocol or scenario.
type Page struct {
	Path, Name, Says string
	Asked            []string // questions that it answers
	Text             string   // searched, but not shown

	// For a page or section of the manual:
	Label      string // what a result calls it
	OtherNames string // count as its name in a search, but are not shown
}

// Found is one search result. One of Lesson, Protocol, Run, Page and Coming is set.
type Found struct {
	Path     string
	Lesson   *Lesson
	Protocol *Protocol // also set with Run
	Run      *Scenario
	Page     *Page
	Coming   *Topic
}

// Answers are the results of a query, best first.
type Answers struct {
	Found  []Found
	Coming *Topic         // the query is about a planned lesson, and Found has the closest material
	Taken  []finder.Taken // spelling corrections

	Definitions []Definition // the glossary terms that the query is about; they precede Found
	Uncovered   string       // the query's topic, if the site does not cover it; Found then has the closest material
	Partial     bool         // nothing matches well, and Found matches only part of the query
}

// Score multipliers by kind. Lessons rank highest because they explain the most.
const (
	lessonWorth   = 1.6
	protocolWorth = 1.2
	runWorth      = 1
	pageWorth     = 1
	comingWorth   = 1
)

// NewFinder indexes the lessons on path, the protocols and scenarios of c, and pages. It skips lessons' figures and generated
// counterexamples.
func NewFinder(path []Lesson, c *Catalog, pages []Page) *Finder {
	f := &Finder{path: path, catalog: c}
	taught := map[string][]string{} // the names of the terms that each lesson teaches
	for _, t := range glossary.Builtin().Terms() {
		taught[t.Lesson] = append(taught[t.Lesson], t.Names()...)
		if define(t, path, c).Figure != nil {
			f.corpus.Illustrated = append(f.corpus.Illustrated, t.Anchor)
		}
	}
	for i := range path {
		l := &path[i]
		if l.Custom {
			delete(taught, l.ID)
		}
		f.add(sitesearch.Lesson, Found{Path: "/lessons/" + l.ID, Lesson: l}, finder.Thing{Names: l.Name + " " + l.ID, Asked: slices.Concat([]string{l.Name}, l.Asked, taught[l.ID]), Says: l.Title + " " + l.Kills, Text: l.Text, Worth: lessonWorth})
	}
	for i := range c.protocols {
		p := &c.protocols[i]
		f.add(sitesearch.Protocol, Found{Path: "/play/" + p.Name, Protocol: p}, finder.Thing{Names: p.Title + " " + p.Name, Asked: append([]string{p.Name}, p.Asked...), Says: p.About, Worth: protocolWorth})
		for j := range p.Scenarios {
			if s := &p.Scenarios[j]; !s.Shortest() {
				f.add(sitesearch.Scenario, Found{Path: "/play/" + s.Name, Protocol: p, Run: s}, finder.Thing{Names: s.Title(), Says: s.About(), Text: p.Title, Worth: runWorth})
			}
		}
	}
	for i := range pages {
		p := &pages[i]
		f.add(sitesearch.Page, Found{Path: p.Path, Page: p}, finder.Thing{Names: p.Name, Asked: p.Asked, Says: p.Says, Worth: pageWorth})
	}
	for i := range Coming {
		f.add(sitesearch.Planned, Found{Coming: &Coming[i]}, finder.Thing{Asked: append([]string{Coming[i].About}, Coming[i].Asked...), Worth: comingWorth})
	}
	for _, p := range c.AndSystems(append([]Protocol{programs}, c.protocols...)) {
		f.corpus.Protocols = append(f.corpus.Protocols, p.Name)
	}
	return f.WithQuestions(nil)
}

// WithQuestions adds interview questions to the finder, and returns it. They don't affect the ranking of other results.
func (f *Finder) WithQuestions(questions []Page) *Finder {
	for i := range questions {
		q := &questions[i]
		f.add(sitesearch.Question, Found{Path: q.Path, Page: q}, finder.Thing{Names: q.Name, Asked: q.Asked, Text: q.Text, Worth: pageWorth})
	}
	f.index = sync.OnceValue(func() *sitesearch.Index { return sitesearch.New(f.corpus) })
	return f
}

func (f *Finder) add(kind sitesearch.Kind, found Found, document finder.Thing) {
	entry := sitesearch.Entry{Kind: kind, Path: found.Path, Document: document, Custom: found.Lesson != nil && found.Lesson.Custom}
	if found.Coming != nil {
		entry.Topic, entry.Near = found.Coming.About, found.Coming.Near
	}
	f.corpus.Entries, f.found = append(f.corpus.Entries, entry), append(f.found, found)
}

// Ask searches for a question or a few words.
func (f *Finder) Ask(question string) Answers {
	r := f.index().Search(question)
	answers := Answers{Taken: r.Corrections, Uncovered: r.Uncovered, Partial: r.Partial}
	for _, t := range r.Terms {
		answers.Definitions = append(answers.Definitions, define(t, f.path, f.catalog))
	}
	for _, at := range r.Found {
		answers.Found = append(answers.Found, f.found[at])
	}
	if r.Planned >= 0 {
		answers.Coming = f.found[r.Planned].Coming
	}
	return answers
}

// Contents returns what an exported site needs to search without a server: the corpus, the result for each of its entries, and the
// glossary. The caller must not modify them.
func (f *Finder) Contents() (sitesearch.Corpus, []Found, []Definition) {
	return f.corpus, f.found, Definitions(f.path, f.catalog)
}

// Gist returns the first sentence of the scenario's description.
func (s Scenario) Gist() string {
	about := s.About()
	if i := strings.Index(about, ". "); i > 0 {
		return about[:i+1]
	}
	return about
}
