package recorded

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// raftSample returns the recording, after replacing pairs of texts.
func raftSample(t *testing.T, edits ...string) string {
	data, err := os.ReadFile("testdata/raft.txt")
	if err != nil {
		t.Fatal(err)
	}
	return strings.NewReplacer(edits...).Replace(string(data))
}

// worldAt returns the run after the last event that is not later than a time.
func worldAt(t *testing.T, text string, at engine.Duration) (w *sim.World) {
	t.Helper()
	run := play(t, text).Main().Recording()
	for k := run.Head().Count(); w == nil || w.Now() > engine.Time(at); k-- {
		var err error
		if w, err = run.Replay(k); err != nil {
			t.Fatal(err)
		}
	}
	return w
}

// logsAt writes the stage's grids: for each server its role, the entries from index 900 on, and its totals. A star marks a committed entry.
func logsAt(t *testing.T, text string, at engine.Duration) (got string) {
	t.Helper()
	w := worldAt(t, text, at)
	for _, card := range engine.DrawScene(w.Protocol(), w.StageSnapshot(nil)).Cards {
		if len(card.Widgets) == 0 || card.Widgets[0].Kind != engine.GridWidget {
			continue
		}
		got += fmt.Sprintln("keep", card.Widgets[0].Keep)
		for _, line := range card.Widgets[0].Lines {
			got += line.Name + " " + line.Role + ":"
			for _, chip := range line.Chips {
				if chip.At >= 900 {
					got += " " + chip.Text + map[engine.Mark]string{engine.Committed: "*"}[chip.Mark]
				}
			}
			got += fmt.Sprintln(" |", line.Cells[0].Text, line.Cells[1].Text, line.Cells[2].Text)
		}
	}
	return got
}

func TestRaftLogsFollowThePlayheadAndOutliveACrash(t *testing.T) {
	for _, c := range []struct {
		name  string
		at    engine.Duration
		edits []string
		want  string
	}{
		{"before the evidence", engine.Millisecond, nil, `keep 900
s0 follower t1: t1* | s0 900 900
s1 follower t1: t1* | s0 900 900
s2 follower t1: t1* | s0 900 900
`},
		{"after two crashes", 4 * engine.Second, []string{"entry 901 of", "one of"}, `keep 901
s0 crashed t2: t1* t2 | s0 900 901
s1 follower t1: t1* | s0 900 900
s2 crashed t3: t1* t3 t3 | s2 900 902
`},
		{"at the failure", 7 * engine.Second, nil, `keep 0
s0 leader t4: t1* t2* | s0 901 901
s1 follower t4: t1* t2 | s0 900 901
s2 crashed t3: t1* t3 t3 | s2 900 902
`},
		{"a failure at an earlier index", 7 * engine.Second, []string{"entry 901 of", "index 898, of"}, `keep 0
s0 leader t4: +1 t1* | s0 901 901
s1 follower t4: +1 t1* | s0 900 901
s2 crashed t3: +2 t1* | s2 900 902
`},
		{"snapshot and unreadable fields", engine.Millisecond,
			[]string{"snapshot 897", "snapshot 900", "898-900:t1", "empty", "1-900:t1", "1-5:t1 900:t1", "show commit", "show other"}, `keep 0
s0 follower t1: | s0 ? ?
s1 follower t1: snap* | s0 ? 900
s2 follower t1: | s0 ? ?
`},
		{"two groups", engine.Millisecond, []string{"s0", "server-100-0", "s1", "server-100-1", "s2", "server-101-0"}, `keep 900
server-100-0 follower t1: t1* | …0 900 900
server-100-1 follower t1: t1* | …0 900 900
keep 900
server-101-0 follower t1: t1* | server-100-0 900 900
`},
		{"another checker", engine.Second, []string{`checker "raft"`, `checker "echo"`}, ""},
	} {
		if got := logsAt(t, raftSample(t, c.edits...), c.at); got != c.want {
			t.Errorf("%s: got\n%swant\n%s", c.name, got, c.want)
		}
	}
}

func TestARaftServerHasTheShapeOfItsRoleAndTheColorOfItsTerm(t *testing.T) {
	members := worldAt(t, raftSample(t), 6*engine.Second).StageSnapshot(nil).Members
	if s0, s1 := members[0], members[1]; s0.Status.Shape != engine.Diamond || s0.Epoch != 4 || s1.Status.Shape != engine.Circle || s1.Epoch != 1 {
		t.Errorf("got %+v", members)
	}
}

func TestARaftFailureOpensAtTheWrongStepWithItsRuleAndLesson(t *testing.T) {
	result := play(t, raftSample(t))
	w := result.Main().Recording().Head()
	if at, cited := scenario.RecordedEvidence(w.Protocol()); !cited || at.At != engine.Time(6040*engine.Millisecond) {
		t.Errorf("it opens at %v", at.At)
	}
	text := result.Output() + engine.AnswerOf(w.Protocol(), w.Snapshot(nil)).Detail
	for _, want := range []string{
		"s2: crashed, term 3, voted for s2, log 1-900:t1 901-902:t3, commit 900\n",
		"have it.\nWhat to change: Advance", "with it.\nRule: If there", "Servers).\nThe course's test passed",
		"unsafe.\nLesson: run `quorumlab serve`, then open http://localhost:8080/lessons/elections",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("want %q in\n%s", want, text)
		}
	}
}

func TestARecordingThatIsCutAtTheWrongStepDoesNotSayThatTheTestEnded(t *testing.T) {
	parsed, err := recording.Parse(raftSample(t))
	if err != nil {
		t.Fatal(err)
	}
	if got := (&replay{Recording: parsed}).headline(len(parsed.Steps)-1, brief); got != "The recording ends here." {
		t.Errorf("got %q", got)
	}
}
