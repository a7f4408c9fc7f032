package lessonkey_test

import (
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/play/answerkey"
	"quorumlab/server/internal/coursework/lessonkey"
)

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
	err := k.Grade(submission(answers{{"id": "challenge-a", "actions": ""}}), lessonkey.Replayer(all.Protocol), func(*answerkey.Item, answerkey.Result) {})
	if err == nil || lessonkey.Check(k, all.Protocol) == nil {
		t.Error("a missing engine gave a grade")
	}
}
