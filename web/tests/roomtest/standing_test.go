package roomtest

import (
	"encoding/json"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestAPageAdvancesToWhereTheRoomStoppedPastItsOwnGoalSearch(t *testing.T) {
	var shown []int
	if err := json.Unmarshal(testkit.Node(t, "standing.ts"), &shown); err != nil {
		t.Fatal(err)
	}
	if len(shown) < 2 || shown[len(shown)-2] != 60_000 || shown[len(shown)-1] != 90_000 {
		t.Errorf("displayed times are %v; want 60000 while the room is running, then 90000", shown)
	}
}
