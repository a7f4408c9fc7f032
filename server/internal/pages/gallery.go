package pages

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"quorumlab/server/catalog"
)

// GalleryWords are the words of the home page's top and of the galleries. If it is the zero value, pages use the text in [English].
type GalleryWords struct {
	Pitch            string // {systems} names some protocols, and {n} counts the rest
	PitchAlone       string // replaces Pitch on a site without those protocols
	Sandbox, Course  string // the home page's two buttons
	Live             string // {protocol}: precedes the question under the home page's figure
	Example          string // the placeholder of the search box
	Systems, Lessons Plural // the galleries' headings
	SystemsHeading   string
	SystemsAbout     string
	LessonsAbout     string
	Topics, All      string // the accessible name of the filters, and the first of them
	Done, Begun      string // on a lesson's card
	Paste            string // the home page's link to Kafka's "Paste configuration"; if empty, there is none
}

func englishGallery() GalleryWords {
	return GalleryWords{
		Pitch:          "{systems} and {n} more, simulated in your browser. Crash a node or partition the network, and see what your clients lose.",
		PitchAlone:     "Distributed systems, simulated in your browser. Crash a node or partition the network, and see what your clients lose.",
		Sandbox:        "Open the sandbox",
		Course:         "Start the course",
		Live:           "A live model of {protocol}.",
		Example:        "circuit breaker, split brain, acks",
		Systems:        Plural{"1 system to run and break", "{n} systems to run and break"},
		Lessons:        Plural{"1 interactive lesson", "{n} interactive lessons"},
		SystemsHeading: "Systems",
		SystemsAbout:   "Each opens as a running sandbox.",
		LessonsAbout:   "Predict, run, then break it yourself.",
		Topics:         "Filter by topic",
		All:            "All",
		Done:           "Done",
		Begun:          "In progress",
		Paste:          "Test your own Kafka configuration",
	}
}

func (f Frame) galleryWords() GalleryWords { return cmp.Or(f.Words.Gallery, englishGallery()) }

// How many cards the home page shows.
const (
	systemsAtHome = 8
	lessonsAtHome = 4
)

// pitched are the protocols that the home page's first sentence names.
var pitched = []string{"kafka", "raft", "cassandra"}

// picked are the protocols that the home page offers beside the running one.
var picked = []string{"raft", "twophase", "saga"}

func (m Home) picks() []catalog.Protocol {
	return slices.DeleteFunc(catalog.ShowcaseProtocols(m.Protocols), func(p catalog.Protocol) bool {
		return !slices.Contains(picked, p.Name) || p.Name == m.Hero.Name
	})
}

// offersPaste reports whether the home page links to Kafka's "Paste configuration".
func (m Home) offersPaste() bool {
	return m.galleryWords().Paste != "" && slices.ContainsFunc(m.Protocols, func(p catalog.Protocol) bool { return p.Name == "kafka" && p.Sandbox != nil })
}

// pitch splits the home page's first sentence around the protocols that it names.
func (m Home) pitch() (before string, named []catalog.Protocol, after string) {
	for _, p := range catalog.ShowcaseProtocols(m.Protocols) {
		if slices.Contains(pitched, p.Name) {
			named = append(named, p)
		}
	}
	more := len(m.Protocols) - len(named)
	if len(named) == 0 || more == 0 {
		return m.galleryWords().PitchAlone, nil, ""
	}
	before, after, _ = strings.Cut(Plural{m.galleryWords().Pitch, m.galleryWords().Pitch}.Of(more), "{systems}")
	return before, named, after
}

// systems returns the protocols that get a card. The hero is on the page already.
func (m Home) systems() []catalog.Protocol {
	others := slices.DeleteFunc(catalog.ShowcaseProtocols(m.Protocols), func(p catalog.Protocol) bool { return p.Name == m.Hero.Name })
	return others[:min(len(others), systemsAtHome)]
}

// shortTitle returns a protocol's title without the description that may follow it: "Envoy" for "Envoy: load balancing".
func shortTitle(p catalog.Protocol) string {
	title, _, _ := strings.Cut(p.Title, ": ")
	return title
}

// bareName returns the name of a system without the variant in parentheses: "Raft" for "Raft (etcd)".
func bareName(p catalog.Protocol) string {
	name, _, _ := strings.Cut(shortTitle(p), " (")
	return name
}

// tagline returns the line under a protocol's title: its sandbox's question, or else its summary.
func tagline(p catalog.Protocol) string {
	if p.Sandbox != nil {
		return p.Sandbox.Question
	}
	return p.Gist()
}

// A filter is a gallery's topics, of which one may be chosen.
type filter struct {
	path   string
	titles []string
	chosen string // a title; "" for all
}

// newFilter chooses the topic with that catalog.TopicID. An unknown one chooses all.
func newFilter(path, id string, titles []string) filter {
	f := filter{path: path}
	for _, title := range titles {
		if title == "" || slices.Contains(f.titles, title) {
			continue
		}
		if f.titles = append(f.titles, title); catalog.TopicID(title) == id {
			f.chosen = title
		}
	}
	return f
}

func (f filter) shows(title string) bool { return f.chosen == "" || f.chosen == title }

func (f filter) link(title string) string {
	return f.path + "?topic=" + url.QueryEscape(catalog.TopicID(title))
}

func (m List) filter() filter {
	var titles []string
	for _, family := range catalog.Families(m.Protocols) {
		titles = append(titles, family.Title)
	}
	return newFilter("/play", m.Topic, titles)
}

// filter ignores the topic while a learning path is chosen.
func (m Lessons) filter() filter {
	var titles []string
	for _, l := range m.Path {
		titles = append(titles, l.Part)
	}
	if m.Way.ID != "" {
		return newFilter("/lessons", "", titles)
	}
	return newFilter("/lessons", m.Topic, titles)
}

// opensWithOneLesson reports whether the first of several topics has a single lesson.
func (m Lessons) opensWithOneLesson() bool {
	return m.Way.Lessons == nil && len(m.Path) > 1 && m.Path[0].Part != m.Path[1].Part
}

// familyAnchors returns the anchor of each family, by the name of the protocol whose card carries it: the first that stands with its family.
func (m List) familyAnchors() map[string]string {
	anchors := make(map[string]string)
	for i, family := range catalog.Families(m.Protocols) {
		first := max(0, slices.IndexFunc(family.Protocols, func(p catalog.Protocol) bool { return !p.Showcased() }))
		anchors[family.Protocols[first].Name] = numbered("family", i)
	}
	return anchors
}

func commaUnless(last bool) string {
	if last {
		return ""
	}
	return ", "
}
