package pages

import (
	"strings"
	"testing"

	"quorumlab/server/catalog"
)

func TestAGlossaryEntrySaysWhenNothingShowsIt(t *testing.T) {
	w := English()
	for want, lesson := range map[string]*catalog.Lesson{w.Glossary.NotCovered: nil, w.Glossary.NoFigure: {ID: "clocks", Name: "Clocks"}} {
		page := rendered(t, Glossary{Frame{Words: w}, []catalog.Definition{{Term: "0-RTT", Anchor: "0-rtt", Lesson: lesson}}}.Page())
		if !strings.Contains(page, want) || !strings.Contains(page, "<h2>0–9</h2>") {
			t.Errorf("want %q under the heading 0–9 in:\n%s", want, page)
		}
	}
}
