package pages

import (
	"strings"
	"testing"

	"github.com/a-h/templ"
)

func rendered(t *testing.T, page templ.Component) string {
	t.Helper()
	var b strings.Builder
	if err := page.Render(t.Context(), &b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestAStageLinksToItsPartOfTheLesson(t *testing.T) {
	for want, s := range map[string]Stage{
		"/lessons/cap":               {Lesson: "cap"},
		"/lessons/cap#challenge-one": {Lesson: "cap", Part: "challenge-one"},
	} {
		s.Name = "CAP"
		page := rendered(t, TeachLesson{Frame: Frame{Words: English()}, Plan: []Stage{s}}.Page())
		if !strings.Contains(page, `<a href="`+want+`">CAP</a>`) {
			t.Errorf("the plan has no link to %s; the stage leads to %s", want, s.Page())
		}
	}
}
