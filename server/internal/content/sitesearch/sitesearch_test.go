package sitesearch

import (
	"strings"
	"testing"

	"quorumlab/server/internal/content/finder"
)

func TestEveryGapIsFoundByEachOfItsPhrases(t *testing.T) {
	x := New(Corpus{Entries: []Entry{{Kind: Lesson, Path: "/lessons/elections", Document: finder.Thing{Names: "Elections", Says: "One leader in a term", Worth: 1}}}})
	for _, g := range gaps {
		for phrase := range strings.SplitSeq(g.phrases, ",") {
			if r := x.Search("what about " + phrase + "?"); r.Uncovered != g.topic || len(r.Corrections) > 0 {
				t.Errorf("%q: got %q with corrections %v, want %q", phrase, r.Uncovered, r.Corrections, g.topic)
			}
		}
	}
}

func TestAListingEscapesItsText(t *testing.T) {
	l := Listing{Uncovered: "<i>", Corrections: []finder.Taken{{Asked: "<b>{for}", For: "&"}}}
	got := l.HTML(Words{Uncovered: "No {topic}.", Corrected: "{for}, not {asked}", Suggestions: "<p>Browse</p>"})
	if want := `<p class="said">No &lt;i&gt;.</p><p class="dim small">&amp;, not &lt;b&gt;{for}</p><p>Browse</p>`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
