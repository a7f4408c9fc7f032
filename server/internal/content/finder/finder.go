// Package finder is a small full-text search engine. It ranks documents (Things) by their names, the questions they answer and their
// summaries.
//
// A query is reduced to word stems (words.go), each weighted by inverse document frequency. Synonyms (synonyms.go) and spelling
// corrections (spelling.go) match with a lower weight. A document that lists a question similar to the query ranks above others with the
// same words. Those that only use the query as a phrase in their body (phrases.go) come last.
package finder

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"
)

// A Thing is a searchable document.
type Thing struct {
	Names string   // its title and other names
	Asked []string // questions that it answers
	Says  string   // a summary of a few sentences
	Text  string   // the body; it affects ranking, but only a phrase in it is enough for a match
	Worth float64  // a score multiplier; 1 is neutral
}

// The weight of a word in each field of a document.
const (
	inNames = 3.0
	inAsked = 2.0
	inSays  = 1.2
	inText  = 0.2
)

// Factors for a query word that matches inexactly.
const (
	synonymFactor = 0.7
	prefixFactor  = 0.6 // the user may still be typing the last word
	typoFactor    = 0.8
)

const (
	wellCovered   = 0.6  // the best match must cover this fraction of a query, or the answer is partial
	coverageMin   = 0.3  // the fraction of a query that a document must cover to match
	scoreRatioMin = 0.15 // matches below this fraction of the best score are dropped
	wordsMax      = 40   // query words beyond this number are ignored
	unknownFactor = 0.4  // the weight of a word that no document has, relative to the rarest word
)

// An Index searches a fixed set of documents.
type Index struct {
	things []document
	idf    map[string]float64 // inverse document frequency, by stem
	stemOf map[string]string  // the stem of every known word
}

// A document is a Thing in document form.
type document struct {
	worth  float64
	counts map[string]float64 // the sum of field weights, by stem
	names  map[string]bool    // the stems of its names
	asked  []map[string]bool  // the stems of each question that it answers
	text   string             // its summary and body, as [spelled] returns them
}

// New indexes things.
func New(things []Thing) *Index {
	x := &Index{idf: map[string]float64{}, stemOf: map[string]string{}}
	for _, m := range synonyms {
		for w, s := range m {
			x.stemOf[w] = s
		}
	}
	for _, t := range things {
		x.add(t)
	}
	for s, having := range x.idf {
		x.idf[s] = math.Log(1 + float64(len(things))/having)
	}
	return x
}

func (x *Index) add(t Thing) {
	n := document{worth: t.Worth, counts: map[string]float64{}, names: x.stems(words(t.Names)), text: spelled(t.Says + "\n" + t.Text)}
	for _, q := range t.Asked {
		n.asked = append(n.asked, x.stems(words(q)))
	}
	for _, part := range []struct {
		text   string
		weight float64
	}{{t.Names, inNames}, {strings.Join(t.Asked, "\n"), inAsked}, {t.Says, inSays}, {t.Text, inText}} {
		for s := range x.stems(append(words(part.text), compounds(part.text)...)) {
			n.counts[s] += part.weight
		}
	}
	for s, weight := range n.counts {
		x.idf[s] += min(1, weight)
	}
	x.things = append(x.things, n)
}

// stems returns the stems of some words, and adds the words to the vocabulary.
func (x *Index) stems(said []string) map[string]bool {
	found := map[string]bool{}
	for _, w := range said {
		if _, known := x.stemOf[w]; !known {
			x.stemOf[w] = stem(w)
		}
		found[x.stemOf[w]] = true
	}
	return found
}

// A Match is a document that matches a query.
type Match struct {
	Thing int     // the index in the slice passed to New
	Score float64 // higher is better; not comparable between queries
	Fit   Fit
}

// An Answer is the result of a query.
type Answer struct {
	Matches []Match // best first
	Taken   []Taken
	Partial bool // even the best match covers only a small part of the query
}

// Taken is a spelling correction: the unknown word Asked was replaced by For.
type Taken struct{ Asked, For string }

// Find searches for a question or a few words. The last word may be incomplete.
func (x *Index) Find(question string) Answer {
	var answer Answer
	terms, whole := x.terms(question, &answer)
	for i, t := range x.things {
		if score := x.score(t, terms, whole); score > 0 {
			answer.Matches = append(answer.Matches, Match{i, score, t.fit(terms)})
		}
	}
	slices.SortStableFunc(answer.Matches, func(a, b Match) int { return cmp.Compare(b.Score, a.Score) })
	if len(answer.Matches) > 0 {
		answer.Partial = x.things[answer.Matches[0].Thing].coverage(terms) < wellCovered
	}
	for i, m := range answer.Matches {
		if m.Score < scoreRatioMin*answer.Matches[0].Score {
			answer.Matches = answer.Matches[:i]
			break
		}
	}
	x.addPhraseMatches(&answer, phraseOf(question), terms)
	return answer
}

// A term is one word of a query.
type term struct {
	weight  float64            // its importance within the query
	stems   map[string]float64 // the stems that match it, each with its factor
	literal []string           // the stems that are not synonyms: its own or, if no document has that, those of its completions
	unknown bool               // no document has the word or a substitute
}

// terms returns the distinct words of a query and their total weight. It records spelling corrections in answer.
func (x *Index) terms(question string, answer *Answer) ([]term, float64) {
	asked := words(question)
	asked = asked[:min(len(asked), wordsMax)]
	var terms []term
	whole := 0.0
	for i, w := range asked {
		if slices.Contains(asked[:i], w) {
			continue
		}
		t := x.term(w, i == len(asked)-1, answer)
		whole += t.weight
		terms = append(terms, t)
	}
	return terms, whole
}

func (x *Index) term(w string, last bool, answer *Answer) term {
	t := term{stems: map[string]float64{}}
	left := 1.0
	if last {
		for known, s := range x.stemOf {
			if len(w) > 2 && strings.HasPrefix(known, w) {
				t.stems[s] = prefixFactor
			}
		}
	}
	if _, known := x.stemOf[w]; !known && len(t.stems) == 0 && x.idf[stem(w)] == 0 {
		if other := x.nearest(w); other != "" {
			answer.Taken = append(answer.Taken, Taken{w, other})
			w, left = other, typoFactor
		}
	}
	t.literal = []string{stem(w)}
	if x.idf[stem(w)] == 0 {
		t.literal = slices.Collect(maps.Keys(t.stems))
	}
	for _, m := range synonyms {
		if _, ok := m[w]; ok {
			for _, s := range m {
				t.stems[s] = max(t.stems[s], left*synonymFactor)
			}
		}
	}
	t.stems[stem(w)] = left
	for s, weight := range t.stems {
		t.weight = max(t.weight, weight*x.idf[s])
	}
	if own := x.idf[stem(w)]; own > 0 {
		t.weight = own
	}
	if t.weight == 0 {
		t.weight, t.unknown = unknownFactor*math.Log(1+float64(len(x.things))), true
	}
	return t
}

// score returns the relevance of a document, or 0 if it covers too little of the query.
func (x *Index) score(t document, terms []term, whole float64) float64 {
	sum, about := 0.0, 0.0
	for _, q := range terms {
		best, has := 0.0, 0.0
		for s, left := range q.stems {
			best = max(best, left*x.idf[s]*t.counts[s])
			if t.counts[s] > inText {
				has = max(has, left)
			}
		}
		sum += best
		about += has * q.weight
	}
	if about < coverageMin*whole {
		return 0
	}
	return t.worth * sum * about / whole * (1 + 2*x.similarity(t, terms, whole))
}

// coverage returns the fraction of the query, by weight, that the document mentions. A word that appears only in its Text counts
// half. Words that no document has count as much as the query's rarest word, since they are probably what the query is about.
func (t document) coverage(terms []term) float64 {
	rarest := 0.0
	for _, q := range terms {
		rarest = max(rarest, q.weight)
	}
	covered, total := 0.0, 0.0
	for _, q := range terms {
		has := 0.0
		for s := range q.stems {
			if t.counts[s] > inText {
				has = 1
			} else if t.counts[s] > 0 {
				has = max(has, 0.5)
			}
		}
		weight := q.weight
		if q.unknown {
			weight = rarest
		}
		covered += has * weight
		total += weight
	}
	return covered / total
}

// similarity returns the highest weighted Jaccard similarity, from 0 to 1, between the query and one of the document's questions.
func (x *Index) similarity(t document, terms []term, whole float64) float64 {
	most := 0.0
	for _, asked := range t.asked {
		both, all := 0.0, whole
		for _, s := range slices.Sorted(maps.Keys(asked)) { // floating-point sums depend on order
			all += x.idf[s]
		}
		for _, q := range terms {
			has := 0.0
			for s, left := range q.stems {
				if asked[s] {
					has = max(has, left)
				}
			}
			both += has * q.weight
		}
		most = max(most, both/(all-both))
	}
	return most
}
