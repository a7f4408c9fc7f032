package roomtest

import (
	"encoding/json"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

// sentAtOnce is how many events a page that joins late gets before the earlier ones.
const sentAtOnce = 500

type lateJoin struct {
	Skipped int `json:"skipped"`
	Keep    int `json:"keep,omitempty"`
	Frames  int `json:"frames,omitempty"`
}

// checkLateJoins checks that the page shows the room's event, and ends up with the engine's events and last frame.
func checkLateJoins(t *testing.T, cases []lateJoin) {
	t.Helper()
	type result struct {
		Shown, Edits int
		Whole        bool
		Last         string
	}
	arg, err := json.Marshal(cases)
	if err != nil {
		t.Fatal(err)
	}
	var results []result
	if err := json.Unmarshal(testkit.Node(t, "late-join.ts", string(arg)), &results); err != nil || len(results) != len(cases) {
		t.Fatalf("got %d results, want %d: %v", len(results), len(cases), err)
	}
	for i, c := range cases {
		want := result{Shown: c.Skipped + sentAtOnce, Whole: true, Last: "timer"}
		if c.Keep > 0 {
			want.Last, want.Edits = "action", 1
		}
		if results[i] != want {
			t.Errorf("%+v: got %+v, want %+v", c, results[i], want)
		}
	}
}

func TestALateJoinWorksWhenFewerEventsAreSkippedThanThereAreNodes(t *testing.T) {
	var cases []lateJoin
	for skipped := 1; skipped <= 12; skipped++ {
		cases = append(cases, lateJoin{Skipped: skipped})
	}
	checkLateJoins(t, cases)
}

func TestAnActionCanRewindARunWhosePastIsStillArriving(t *testing.T) {
	var cases []lateJoin
	for _, keep := range []int{8, 300, 500, 700, 1190, 1195, 1200, 1201, 1600} {
		for frames := range 5 {
			cases = append(cases, lateJoin{Skipped: 1200, Keep: keep, Frames: frames})
		}
	}
	checkLateJoins(t, cases)
}
