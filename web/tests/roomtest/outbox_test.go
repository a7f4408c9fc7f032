package roomtest

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestWhatWasAskedForIsSentAgainInItsOrderUnlessTheRoomHasMovedOn(t *testing.T) {
	var got struct{ Sent, Ended, Left []string }
	if err := json.Unmarshal(testkit.Node(t, "outbox.ts"), &got); err != nil {
		t.Fatal(err)
	}
	// The second and third are older than ten seconds by then.
	if want := []string{"first", "second", "fourth"}; !slices.Equal(got.Sent, want) {
		t.Errorf("sent %q, expected %q", got.Sent, want)
	}
	ended := strings.Join(got.Ended, " ")
	for _, want := range []string{"first: done", "second: Not sent", "third: Not sent", "fourth: Not sent", "fifth: Not sent", "sixth: Not sent"} {
		if !strings.Contains(ended, want) {
			t.Errorf("expected %q of %q", want, got.Ended)
		}
	}
	if len(got.Left) != 1 || !strings.HasPrefix(got.Left[0], "first") {
		t.Errorf("left are %q", got.Left)
	}
}
