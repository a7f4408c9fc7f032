package routes

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/server/internal/pages/desk"
	"quorumlab/server/lesson"
)

func TestTheDesksOutlinesAgreeWithThePlans(t *testing.T) {
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	s := rich(t)
	for _, l := range course.Lessons() {
		var want desk.Outline
		for _, stage := range s.planOf(l) {
			want.Minutes = stage.To
			want.Roles = want.Roles || stage.Roles != ""
			want.Challenge = want.Challenge || stage.Challenge != nil
			if stage.Ask.Text != "" {
				want.Polls++
			}
		}
		if got := outlineOf(l); got != want {
			t.Errorf("%s: the desk says %q, but the plan has %q", l.ID, got, want)
		}
	}
}

func TestLinksToTheOldGuidesSectionsLeadSomewhere(t *testing.T) {
	script, err := os.ReadFile("../../web/src/pages/desk/old-anchors.ts")
	if err != nil {
		t.Fatal(err)
	}
	s := rich(t)
	for old := range strings.FieldsSeq("rooms plans homework results before roles plan votes room network certain privacy") {
		address := "/teach#" + old
		if moved := regexp.MustCompile(`"#` + old + `": "(.+)"`).FindSubmatch(script); moved != nil {
			address = string(moved[1])
		}
		path, id, hasID := strings.Cut(address, "#")
		if !hasID {
			id = "main"
		}
		has(t, s, path, `id="`+id+`"`)
	}
	has(t, s, "/find?q=projector", `href="/setup"`)
}
