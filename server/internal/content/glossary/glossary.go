// Package glossary defines the terms that the site uses, each once, and looks them up by name, synonym or keyword.
//
// The content is in the folder terms, one file per topic. A file starts with its topic, and a blank line precedes each entry:
//
//	topic: Transactions
//
//	term: two-phase commit
//	definition: One to three sentences. An indented line
//	  continues the line before it.
//	synonyms: 2PC
//	keywords: XA
//	related: coordinator, participant
//	figure: twophase/all-yes
//	lesson: two-phase-commit
//
// Only term and definition are required. Synonyms are other names for the same thing, and are displayed. Keywords only lead to the
// entry: inflected forms, settings and narrower terms. A figure is a built-in scenario (PROTOCOL/NAME) or a lesson's figure
// (LESSON#NAME), and must show the term; omit it otherwise. An entry with neither figure nor lesson is reported as not covered.
//
// An entry's anchor is derived from its term. Anchors are public URLs, listed in testdata/anchors.txt: when renaming a term, keep
// the old one with a line such as "anchor: old-name".
package glossary

import (
	"embed"
	"io/fs"
	"strings"
	"sync"
	"unicode"
)

// PagePath is the URL path of the glossary page.
const PagePath = "/glossary"

// A Term is one entry of the glossary.
type Term struct {
	Name       string // as written in the middle of a sentence: "two-phase commit"
	Anchor     string // the entry's ID on the page
	Topic      string
	Definition string // plain text
	Synonyms   []string
	Keywords   []string
	Related    []*Term
	Figure     Figure // zero if no figure shows the term
	Lesson     string // the ID of the lesson that teaches the term; "" if none does
}

// Path returns the URL path of the term's entry: "/glossary#quorum".
func (t *Term) Path() string { return PagePath + "#" + t.Anchor }

// Names returns the term's name, synonyms and keywords.
func (t *Term) Names() []string {
	return append(append([]string{t.Name}, t.Synonyms...), t.Keywords...)
}

// Covered reports whether a figure or a lesson covers the term.
func (t *Term) Covered() bool { return t.Figure != Figure{} || t.Lesson != "" }

// A Figure identifies a built-in scenario or a figure in a lesson.
type Figure struct {
	Lesson string // the lesson's ID; "" for a built-in scenario
	Name   string // "raft/leader-crash", or the figure's name within its lesson
}

// Path returns the URL path of the figure.
func (f Figure) Path() string {
	if f.Lesson == "" {
		return "/play/" + f.Name
	}
	return "/lessons/" + f.Lesson + "#fig-" + f.Name
}

// A Glossary is a set of terms. It is read-only, and safe for concurrent use.
type Glossary struct {
	terms []*Term
	byKey map[string]*Term // by the key of each name, synonym and keyword
}

//go:embed terms/*.txt
var embedded embed.FS

// Builtin returns the site's glossary. It is parsed on first use, to keep startup fast.
func Builtin() *Glossary { return builtin() }

var builtin = sync.OnceValue(func() *Glossary {
	files, err := fs.Sub(embedded, "terms")
	if err != nil {
		panic(err)
	}
	g, err := Parse(files)
	if err != nil {
		panic(err) // the tests parse the same files
	}
	return g
})

// Terms returns all terms in alphabetical order.
func (g *Glossary) Terms() []*Term { return g.terms }

// Lookup finds a term by its name, a synonym or a keyword. It ignores case, spaces and punctuation, and accepts the singular or
// the regular plural.
func (g *Glossary) Lookup(name string) (*Term, bool) {
	k := Key(name)
	forms := []string{k}
	if stem, ok := strings.CutSuffix(k, "ies"); ok {
		forms = append(forms, stem+"y")
	}
	if len(k) > 3 { // a short word is too likely to turn into an unrelated acronym
		forms = append(forms, strings.TrimSuffix(k, "s"), strings.TrimSuffix(k, "es"), k+"s")
	}
	for _, form := range forms {
		if t, ok := g.byKey[form]; ok {
			return t, true
		}
	}
	return nil, false
}

// Key reduces a name to its letters and digits in lower case, so that "Fail-over" and "failover" compare equal.
func Key(name string) string { return strings.Join(Words(name), "") }

// Words splits text into lowercase runs of letters and digits. An apostrophe does not end a word.
func Words(text string) []string {
	text = strings.ReplaceAll(strings.ReplaceAll(strings.ToLower(text), "'", ""), "’", "")
	return strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}
