package pages

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/compose/edit"
)

func TestEachPatternNoteQuotesWhatTheCanvasOffers(t *testing.T) {
	text := edit.Empty()
	var titles, settings []string
	for gesture := range strings.SplitSeq("add service; connect people api ask; add kafka; add transactions; add transactions; "+
		"connect api db write; connect api db2 write; connect api db read; add payments; connect api pay charge; add memcached; "+
		"add etcd; connect api locks lock; add job; add rabbitmq; add envoy", "; ") {
		r, err := edit.Apply(text, gesture)
		if err != nil {
			t.Fatal(err)
		}
		text = r.Text
	}
	v, err := edit.Describe(text)
	if err != nil {
		t.Fatal(err)
	}
	for _, o := range v.Offers {
		titles = append(titles, o.Title)
	}
	for _, c := range v.Components {
		for _, s := range c.Settings {
			settings = append(settings, s.Name)
		}
	}
	for _, c := range v.Connections {
		for _, s := range c.Settings {
			settings = append(settings, s.Name)
		}
	}
	for _, note := range patternNotes() {
		quotes := strings.Split(note.text, "“")[1:]
		if len(quotes) == 0 {
			t.Errorf("%s: the note names nothing to press", note.terms)
		}
		for _, quote := range quotes {
			quote, _, _ = strings.Cut(quote, "”")
			isOffered := slices.ContainsFunc(titles, func(title string) bool { return strings.Contains(title, quote) })
			if !isOffered && !slices.Contains(settings, quote) {
				t.Errorf("%s: the canvas has no %q", note.terms, quote)
			}
		}
	}
}
