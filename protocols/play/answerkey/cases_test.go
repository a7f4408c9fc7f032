package answerkey_test

import (
	"cmp"
	"encoding/json"
	"os"
	"testing"

	"quorumlab/protocols/play/answerkey"
)

// Package wasm runs the same cases in the browser's module. An item that a case doesn't list has no answer.
func TestAnswersSurviveEditsAndJunkEarnsNothing(t *testing.T) {
	var file struct {
		Key   answerkey.Key
		Cases []struct {
			Name, Submission string
			Points           int
			Texts            map[string]string
			Malformed        bool
		}
	}
	text, err := os.ReadFile("testdata/grades.json")
	if err := cmp.Or(err, json.Unmarshal(text, &file)); err != nil || len(file.Cases) == 0 {
		t.Fatal(err)
	}
	for _, c := range file.Cases {
		total, sent := 0, 0
		err := file.Key.Grade(c.Submission, nil, func(it *answerkey.Item, r answerkey.Result) {
			if sent++; r.Passed {
				total += it.Points()
			}
			if want := cmp.Or(c.Texts[it.ID], "No answer."); r.Text != want {
				t.Errorf("%s: %s: got %q, want %q", c.Name, it.ID, r.Text, want)
			}
		})
		if err != nil || total != c.Points || answerkey.IsSubmission(c.Submission) == c.Malformed || sent != len(file.Key.Items) {
			t.Errorf("%s %q: got %d points for %d items, %v", c.Name, c.Submission, total, sent, err)
		}
	}
}
