package answerkey_test

import (
	"cmp"
	"encoding/json"
	"os"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/server/internal/coursework/answerkey"
)

// web/tests/gradingtest runs the browser's grader on the same cases. An item that a case doesn't list has no answer.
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

func TestAnAttemptCannotChangeItsChallenge(t *testing.T) {
	k := &answerkey.Key{Items: []answerkey.Item{{
		ID: "challenge-a", Kind: answerkey.Challenge, Wordings: []answerkey.Wording{{}},
		Scenario: "cluster raft-small nodes=3\n", Rules: "goal crashed n1\ngoal crashed n2\nbudget crash=2 set=1\nwith set loss=0%..5%\nlock n3\nwithin 1s\n",
	}}}
	for actions, want := range map[string]string{
		"crash n1\ncrash n2":                                   "reaches the goal",
		"crash n1":                                             "misses the goal",
		"crash n1\nrestart n1\ncrash n2":                       "restart is not allowed",
		"crash n3":                                             "n3",
		"crash n1\nat 2s crash n2":                             "time must be between",
		"set loss=50%\ncrash n1\ncrash n2":                     "only allows setting",
		"cluster nodes=5\ncrash n1\ncrash n2":                  "do not allow choosing",
		"goal crashed n1\ncrash n1":                            "can’t be replayed",
		"crash n1\n----\ncluster raft-small nodes=3\ncrash n2": "can’t be replayed",
	} {
		got, texts := points(t, k, answers{{"id": "challenge-a", "actions": actions, "rules": "goal crashed n1", "scenario": "cluster mutex"}})
		if (got == 1) != (want == "reaches the goal") || !strings.Contains(texts[0], want) {
			t.Errorf("%q: got %d, %q; want %q", actions, got, texts, want)
		}
	}
	k.Items[0].Scenario = "cluster unknown\n"
	if err := k.Grade(submission(answers{{"id": "challenge-a", "actions": ""}}), all.Protocol, func(*answerkey.Item, answerkey.Result) {}); err == nil || k.Check(all.Protocol) == nil {
		t.Error("a missing engine gave a grade")
	}
}
