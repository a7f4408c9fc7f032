package pages

import (
	"os"
	"strings"
	"testing"

	"quorumlab/server/lesson"
)

func TestAChallengeInTheMiddleStaysInItsSection(t *testing.T) {
	course, err := lesson.Load(os.DirFS("../../lesson/testdata/shapes"))
	if err != nil {
		t.Fatal(err)
	}
	m := Lesson{Frame: Frame{Words: English()}, Lesson: course.Lessons()[0]}
	var sections []string
	ps := m.pieces()
	for _, h := range contents(ps) {
		sections = append(sections, h.Text.Source)
	}
	if got, want := strings.Join(sections, "; "), "The damage; Repair one; Repair two; Review questions; Summary; Limits of the model"; got != want {
		t.Errorf("got the sections %s, want %s", got, want)
	}
	if got := toChallenge(ps); got != "s-repair-one" {
		t.Errorf("the skip link goes to %s, want the challenge's section", got)
	}
}
