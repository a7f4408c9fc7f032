// Package sitesearch selects the results of the site's search and lays them out. Package finder ranks the documents; this package
// adds glossary terms, topics that the site does not cover, and limits by kind.
//
// The server runs it for /find, and an exported site runs it in the browser as WebAssembly (see [Bundle]). To keep that module small,
// it must not import the catalog or the page templates.
package sitesearch

import (
	"slices"
	"strings"

	"quorumlab/server/internal/content/finder"
	"quorumlab/server/internal/content/glossary"
)

// A Kind is what an entry leads to.
type Kind int

// The kinds of entries.
const (
	Lesson Kind = iota
	Protocol
	Scenario
	Page
	Planned  // a lesson that is not written yet; it is never listed
	Question // an interview question; these have a separate index, so that they don't affect the ranking of other entries
	Manual   // a page or section of the manual; these have a separate index too
)

// An Entry is one searchable thing.
type Entry struct {
	Kind     Kind
	Path     string // its URL path, which identifies it
	Document finder.Thing

	Topic string   `json:",omitempty"` // the subject of a planned lesson
	Near  []string `json:",omitempty"` // the paths of the material closest to a planned lesson

	Custom bool `json:",omitempty"` // a teacher's lesson, which may have the path of a built-in one that it replaces
}

// A Corpus is what one site has to search, apart from the built-in glossary.
type Corpus struct {
	Entries     []Entry  // questions come last but for the manual
	Protocols   []string // their names
	Illustrated []string // the anchors of the glossary terms whose figure the site has
}

// An Index searches a corpus. It is safe for concurrent use.
type Index struct {
	Corpus
	main, questions, manual    *finder.Index
	firstQuestion, firstManual int            // indexes into Entries
	at                         map[string]int // index into Entries, by path
}

// Results answer a query.
type Results struct {
	Terms       []*glossary.Term // the terms that the query is about; they precede Found
	Found       []int            // indexes into Entries, best first
	Planned     int              // the planned lesson that the query is about, or -1
	Uncovered   string           // the query's topic, if the site does not cover it
	Partial     bool             // nothing matches well, and Found matches only part of the query
	Corrections []finder.Taken
}

// Limits on the number of results, not counting terms, interview questions and the manual.
const (
	ResultsMax = 6
	LessonsMax = 3
	partialMax = 3 // when nothing matches well
)

var kindMax = map[Kind]int{Lesson: LessonsMax, Protocol: 2, Scenario: 3, Page: ResultsMax}

// questionsMax is the most interview questions among the results.
const questionsMax = 2

// questionsAfter is how many results precede the questions. Readers look at about that many, and those should lead to a run.
const questionsAfter = 3

// New indexes a corpus.
func New(c Corpus) *Index {
	x := &Index{Corpus: c, at: map[string]int{}}
	var main, questions, manual []finder.Thing
	for i, e := range c.Entries {
		switch e.Kind {
		case Question:
			questions = append(questions, e.Document)
		case Manual:
			manual = append(manual, e.Document)
		default:
			main, x.at[e.Path] = append(main, e.Document), i
		}
	}
	x.firstQuestion, x.firstManual, x.manual = len(main), len(main)+len(questions), finder.New(manual)
	// Without Worth it never matches. This document only keeps these words from being corrected as misspellings, and corrects their own.
	x.main, x.questions = finder.New(append(main, finder.Thing{Text: vocabulary()})), finder.New(questions)
	return x
}

// vocabulary returns the names of all terms and gaps as one text.
func vocabulary() string {
	var all []string
	for _, t := range glossary.Builtin().Terms() {
		all = append(all, t.Names()...)
	}
	for _, g := range gaps {
		all = append(all, g.phrases)
	}
	return strings.Join(all, "\n")
}

// Search answers a question or a few words.
func (x *Index) Search(query string) Results {
	ranked := x.main.Find(query)
	words := corrected(query, ranked.Taken)
	r := Results{Terms: x.termsIn(words), Planned: -1, Corrections: ranked.Taken}
	topic, closest := uncovered(words, r.Terms)
	if topic != "" || ranked.Partial && len(r.Terms) > 0 {
		ranked = finder.Answer{} // the glossary knows better than a loose match
	}
	x.addLessonsOfTerms(&r, ranked.Matches)
	r.Uncovered = topic
	x.addPaths(&r, closest...)
	x.addMatches(&r, ranked.Matches)
	if r.Partial = ranked.Partial; r.Partial {
		r.Found = r.Found[:min(len(r.Found), partialMax)]
	}
	x.addQuestions(&r, query)
	x.addManual(&r, query, ranked)
	return r
}

// addLessonsOfTerms adds the lessons that teach the query's terms. With several terms, the best match comes first if it is a lesson,
// since it probably compares them.
func (x *Index) addLessonsOfTerms(r *Results, matches []finder.Match) {
	if len(r.Terms) > 1 && len(matches) > 0 && x.Entries[matches[0].Thing].Kind == Lesson {
		x.add(r, matches[0].Thing)
	}
	for _, t := range r.Terms {
		x.addPaths(r, "/lessons/"+t.Lesson)
	}
}

// addMatches adds the ranked matches. If the best one is a planned lesson, the material closest to it comes first.
func (x *Index) addMatches(r *Results, matches []finder.Match) {
	for i, m := range matches {
		switch e := x.Entries[m.Thing]; {
		case e.Kind != Planned:
			x.add(r, m.Thing)
		case i == 0:
			r.Planned = m.Thing
			x.addPaths(r, e.Near...)
		}
	}
}

// addQuestions inserts the interview questions that match a query well, after the first results.
func (x *Index) addQuestions(r *Results, query string) {
	if r.Uncovered != "" {
		return
	}
	ranked := x.questions.Find(query)
	// A spelling correction that only this small index needs is probably wrong.
	if ranked.Partial || len(ranked.Taken) > len(r.Corrections) {
		return
	}
	var found []int
	for _, m := range ranked.Matches[:min(len(ranked.Matches), questionsMax)] {
		found = append(found, x.firstQuestion+m.Thing)
	}
	if r.Partial && found != nil { // only the questions match well
		r.Found, r.Partial = append(found, r.Found...), false
		return
	}
	r.Found = slices.Insert(r.Found, min(questionsAfter, len(r.Found)), found...)
}

// uncovered returns the topic of a query if the site does not cover it, with the URL paths of the closest material.
func uncovered(words []string, terms []*glossary.Term) (topic string, closest []string) {
	if g := findGap(words); g != nil {
		return g.topic, strings.Fields(g.closest)
	}
	for _, t := range terms {
		if !t.Covered() {
			for _, related := range t.Related {
				closest = append(closest, "/lessons/"+related.Lesson)
			}
			return "“" + t.Name + "”", closest
		}
	}
	return "", nil
}

// addPaths adds the entries at these URL paths, and skips those that this site does not have.
func (x *Index) addPaths(r *Results, paths ...string) {
	for _, path := range paths {
		if at, ok := x.at[path]; ok && !x.Entries[at].Custom {
			x.add(r, at)
		}
	}
}

// add appends an entry, unless it is already listed or its kind has reached its limit.
func (x *Index) add(r *Results, at int) {
	e, ofKind := x.Entries[at], 0
	for _, other := range r.Found {
		if x.Entries[other].Path == e.Path {
			return
		}
		if x.Entries[other].Kind == e.Kind {
			ofKind++
		}
	}
	isFigure := slices.ContainsFunc(r.Terms, func(t *glossary.Term) bool { return t.Figure.Path() == e.Path && x.illustrates(t) })
	if !isFigure && len(r.Found) < ResultsMax && ofKind < kindMax[e.Kind] {
		r.Found = append(r.Found, at)
	}
}

// illustrates reports whether the site has a term's figure, which is then listed with the definition.
func (c *Corpus) illustrates(t *glossary.Term) bool { return slices.Contains(c.Illustrated, t.Anchor) }
