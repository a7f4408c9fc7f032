package lessontest

import (
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/server/lesson"
)

func TestNamesAndHiddenPartsMustBeInTheRun(t *testing.T) {
	for _, c := range []struct{ name, hide, want string }{
		{"n1: Old leader", "Old leader/notes, ids, timers, MsgVote, commit", ""},
		{"MsgVote: Vote for me?", "ids", ""},
		{"n4: Spare", "ids", "vote.txt, line 2: cannot name n4; expected one of"},
		{"MsgSnap: Snapshot", "ids", "cannot name MsgSnap"},
		{"n1: Old leader", "New leader/notes", "not New leader/notes"},
	} {
		course, problems := new(lesson.Course).Join(fstest.MapFS{
			"named/lesson.md": {Data: []byte("# Votes\n\n```figure\nname: vote\ntitle: A vote\nalt: Three servers.\nhide: [" + c.hide + "]\n```\n")},
			"named/vote.txt":  {Data: []byte("cluster raft nodes=3\n# Name " + c.name + "\ncommand n1 campaign\nrun 1s\nexpect leader n1\n")},
		}, func(string) bool { return false }, lookup)
		if len(problems) > 0 {
			t.Fatal(problems)
		}
		problems = Runs(course.Lessons()[0], lookup)
		if (len(problems) == 0) != (c.want == "") || c.want != "" && !strings.Contains(problems.Error(), c.want) {
			t.Errorf("%s, hiding %s: got %v, want %q", c.name, c.hide, problems, c.want)
		}
	}
}
