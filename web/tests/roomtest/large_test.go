package roomtest

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

// The last cluster has 200,000 nodes, so code that visits every pair of them does not finish.
func TestALargeClusterListsOnlyItsImpairedLinks(t *testing.T) {
	var got [][]string
	if err := json.Unmarshal(testkit.Node(t, "link-list.ts"), &got); err != nil {
		t.Fatal(err)
	}
	want := [][]string{
		{"link n1 to n2, connected", "link n1 to n3, n3 to n1 cut", "link n2 to n3, connected"},
		{"link eu to us, us to eu cut", "link n1 to n2, cut"},
		{"link n2 to n9, cut", "link n10 to n200000, n200000 to n10 cut"},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestASlowEngineDoesNotResendABurstOverAndOver(t *testing.T) {
	var sent int
	if err := json.Unmarshal(testkit.Node(t, "slices.ts"), &sent); err != nil {
		t.Fatal(err)
	}
	if sent < 3000 || sent > 4*3000 {
		t.Errorf("a burst of 3,000 events took %d to send", sent)
	}
}

func TestASessionSwitchesToABranchOfALongScript(t *testing.T) {
	if got := strings.TrimSpace(string(testkit.Node(t, "late-branch.ts"))); got != "crash" {
		t.Errorf("the session is on %q, want crash", got)
	}
}

func TestAPausedRoomShowsEveryEventOfABusyMoment(t *testing.T) {
	var shown int
	if err := json.Unmarshal(testkit.Node(t, "busy-moment.ts"), &shown); err != nil {
		t.Fatal(err)
	}
	if shown != 1000 {
		t.Errorf("it shows %d of the moment's 1,000 events", shown)
	}
}
