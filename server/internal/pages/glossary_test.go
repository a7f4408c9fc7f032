package pages

import (
	"strings"
	"testing"

	"quorumlab/server/catalog"
)

func TestWordsWithoutTheGlossaryFallBackToEnglish(t *testing.T) {
	w := English()
	w.Glossary = GlossaryWords{}
	w.Find.Definition, w.Find.Figure, w.Find.Uncovered, w.Find.Closest, w.Find.Partial = "", "", "", "", ""
	entries := []catalog.Definition{{Term: "quorum", Anchor: "quorum", Figure: &catalog.FigureLink{Path: "/lessons/clocks#fig-a", Lesson: &twoLessons[0]}}}
	pagesWith := func(w *Words) string {
		f := Frame{Words: w}
		return rendered(t, Glossary{f, entries}.Page()) +
			rendered(t, Find{f, "q", catalog.Answers{Definitions: entries, Uncovered: "Flink"}}.Page()) +
			rendered(t, Find{f, "q", catalog.Answers{Definitions: entries, Partial: true}}.Page())
	}
	if got, want := pagesWith(w), pagesWith(English()); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestAGlossaryEntrySaysWhenNothingShowsIt(t *testing.T) {
	w := English()
	for want, lesson := range map[string]*catalog.Lesson{w.Glossary.NotCovered: nil, w.Glossary.NoFigure: &twoLessons[0]} {
		page := rendered(t, Glossary{Frame{Words: w}, []catalog.Definition{{Term: "0-RTT", Anchor: "0-rtt", Lesson: lesson}}}.Page())
		if !strings.Contains(page, want) || !strings.Contains(page, "<h2>0–9</h2>") {
			t.Errorf("want %q under the heading 0–9 in:\n%s", want, page)
		}
	}
}
