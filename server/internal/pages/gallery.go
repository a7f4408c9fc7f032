package pages

import (
	"net/url"
	"slices"
	"strings"

	"quorumlab/server/catalog"
)

// GalleryWords are the words of the galleries.
type GalleryWords struct {
	Systems, Lessons Plural // the galleries' headings
	Topics, All      string // the accessible name of the filters, and the first of them
	Done, Begun      string // on a lesson's card
}

func englishGallery() GalleryWords {
	return GalleryWords{
		Systems: Plural{"1 system to run and break", "{n} systems to run and break"},
		Lessons: Plural{"1 interactive lesson", "{n} interactive lessons"},
		Topics:  "Filter by topic",
		All:     "All",
		Done:    "Done",
		Begun:   "In progress",
	}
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
