package lessons_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/server/lesson"
	"quorumlab/server/lesson/interview"
)

// savedNames lists what readers' browsers and links refer to, one line each. A released line must never be removed or edited.
const savedNames = "saved-names.txt"

// namesOf lists what a browser can have saved about a lesson: its sections, figures and challenges by name, and each option by
// position and letter, with what decides it.
func namesOf(id string, l *lesson.Lesson) (names []string) {
	add := func(format string, args ...any) { names = append(names, id+" "+fmt.Sprintf(format, args...)) }
	options := func(question string, answers []lesson.Answer, meaning func(i int) string) {
		for i, a := range answers {
			if a.Revision > 0 { // its saved value differs, so an earlier answer does not select it
				add("%s %s revised", question, lesson.Letter(i))
			}
			add("%s %s right=%v%s", question, a.Value(i), a.Right, meaning(i))
		}
	}
	nothing := func(int) string { return "" }
	for _, b := range l.Blocks {
		switch b := b.(type) {
		case *lesson.Heading:
			add("#%s", b.ID)
		case *lesson.Figure:
			for _, name := range append([]lesson.Text{b.Name}, b.Replaces...) {
				add("#fig-%s", name)
			}
		case *lesson.Challenge:
			add("#challenge-%s", b.Name)
		case *lesson.Experiment:
			add("experiment %s", b.Name)
		case *lesson.Question:
			options(fmt.Sprint("question-", b.Number), b.Options, nothing)
		case *lesson.Predict:
			options("predict-"+b.ID(), b.Answers(), func(i int) string { return " " + b.Figure.Source + ": " + b.Options[i].Expect.Source })
			options(fmt.Sprint("saw-", b.Number), b.Saw.Options, nothing)
		case *lesson.Draws:
			options(fmt.Sprint("draws-", b.Number), b.Answers(), func(i int) string { return fmt.Sprint(" ", b.Options[i].Share) })
		case *lesson.Incidents:
			for i, run := range b.Runs {
				add("incidents-%d %d %s guilty=%d", b.Number, i+1, run.Run, run.Guilty)
			}
		case *lesson.Cases:
			for i, c := range b.Cases {
				add("cases-%s %s right=%v %q", b.Name, lesson.Letter(i), c.Right, c.Do.String())
			}
		}
	}
	return names
}

func TestSavedAnswersAndLinksKeepTheirMeaning(t *testing.T) {
	current := map[string]bool{}
	note := func(id string, l *lesson.Lesson) {
		for _, name := range namesOf(id, l) {
			current[name] = true
		}
	}
	for _, l := range course(t).Lessons() {
		note(l.ID, l)
	}
	questions, err := interview.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	for _, q := range questions.Questions() {
		note("interview/"+q.ID, q.Parts)
	}
	saved, err := os.ReadFile(savedNames)
	if err != nil {
		t.Fatal(err)
	}
	for name := range strings.SplitSeq(strings.TrimSpace(string(saved)), "\n") {
		option, _, _ := strings.Cut(name, " right=")
		if !current[name] && !current[option+" revised"] {
			t.Errorf("%q is gone or has changed; keep a renamed heading's anchor with {#s-…}, and give a changed option a revision", name)
		}
	}
}
