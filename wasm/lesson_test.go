package wasm_test

import (
	"cmp"
	"encoding/json"
	"os"
	"reflect"
	"strings"
	"testing"

	"quorumlab/protocols/play/answerkey"
	"quorumlab/wasm/internal/lessongrade"
	"quorumlab/wasm/modules"
)

// gradingCases are those that package answerkey tests natively. An item that a case doesn't list has no answer.
type gradingCases struct {
	Key   answerkey.Key
	Cases []struct {
		Name, Submission string
		Points           int
		Texts            map[string]string
		Malformed        bool
	}
}

func readGradingCases(t *testing.T) (file gradingCases) {
	t.Helper()
	text, err := os.ReadFile("../protocols/play/answerkey/testdata/grades.json")
	if err := cmp.Or(err, json.Unmarshal(text, &file)); err != nil || len(file.Cases) == 0 {
		t.Fatal(err)
	}
	return file
}

func score(t *testing.T, m *module, key *answerkey.Key, submission string, replays ...answerkey.ReplayResult) (p lessongrade.LessonProgress) {
	t.Helper()
	body, _ := json.Marshal(lessongrade.Request{Spec: key.String(), Submission: submission, Replays: replays})
	response := m.Handle(append([]byte("score\n"), body...))
	if err := json.Unmarshal(response, &p); err != nil || p.Grade.Parts == nil {
		t.Fatalf("got %q, %v", response, err)
	}
	return p
}

func TestTheLessonGraderScoresTheSharedCases(t *testing.T) {
	m, file := start(t, modules.LessonGrader), readGradingCases(t)
	for _, c := range file.Cases {
		p := score(t, m, &file.Key, c.Submission)
		g := p.Grade
		if g.Points != c.Points || g.Of != 6 || (g.Note == answerkey.Malformed) != c.Malformed || p.Pending != nil || len(g.Parts) != len(file.Key.Items) {
			t.Fatalf("%s: got %+v", c.Name, p)
		}
		for i, it := range file.Key.Items {
			if want := cmp.Or(c.Texts[it.ID], "No answer."); g.Parts[i].Text != want || g.Parts[i].Title != it.Title() {
				t.Errorf("%s: %s: got %+v, want %q", c.Name, it.ID, g.Parts[i], want)
			}
		}
	}
}

func TestTheLessonGraderAsksForEachReplayAndACrashCostsOnlyItsItem(t *testing.T) {
	m, key := start(t, modules.LessonGrader), readGradingCases(t).Key
	key.Items[5].Figure, key.Items[5].Module, key.Items[5].Scenario, key.Items[5].Rules = "lesson/a/b", "core", "cluster mutex", "goal crashed n1"
	const submission = `{"version":1,"answers":[{"id":"challenge-stop","actions":"crash n1","rules":"forged"},
		{"id":"challenge-split","actions":""},{"id":"exercise-1","text":"Because"},{"id":"question-1","choice":"A"}]}`
	crashed := answerkey.ReplayResult{End: answerkey.CutOff}

	if p := score(t, m, &key, submission); p.Pending == nil || p.Pending.Actions != "" || len(p.Grade.Parts) != 4 || p.Grade.Of != 6 {
		t.Fatalf("without a replay: got %+v", p)
	}
	want := &lessongrade.PendingAttempt{Figure: "lesson/a/b", Module: "core", Scenario: "cluster mutex", Rules: "goal crashed n1", Actions: "crash n1",
		SliceEvents: answerkey.SliceEvents, SlicesMax: answerkey.SlicesMax, Earlier: []answerkey.ReplayResult{crashed}}
	if got := score(t, m, &key, submission, crashed).Pending; !reflect.DeepEqual(got, want) {
		t.Fatalf("after one replay: got %+v, want %+v", got, want)
	}
	p := score(t, m, &key, submission, crashed, answerkey.ReplayResult{End: answerkey.Reached, Run: "/play/a"})
	g := p.Grade
	if p.Pending != nil || g.Points != 2 || !g.CutOff || g.Note != "Challenge 1: The replay crashed or took too long." ||
		g.Parts[5].Replay != "/play/a" || g.Parts[6].Text != "Because" {
		t.Errorf("after both: got %+v", p)
	}
}

// A recursive decoder would overflow the worker's stack, and the submission would never get a grade.
func TestTheLessonGraderSurvivesDeeplyNestedJunk(t *testing.T) {
	m, key := start(t, modules.LessonGrader), readGradingCases(t).Key
	for _, c := range []struct{ depth, points int }{{9_990, 1}, {30_000, 0}} { // encoding/json refuses more than 10,000 levels
		junk := strings.Repeat("[", c.depth) + strings.Repeat("]", c.depth)
		if g := score(t, m, &key, `{"version":1,"answers":[{"id":"question-1","choice":"A","x":`+junk+`}]}`).Grade; g.Points != c.points {
			t.Errorf("%d levels: got %+v", c.depth, g)
		}
	}
}
