package roomtest

import (
	"encoding/json"
	"testing"

	"quorumlab/web/internal/testkit"
)

// A room has only its scenarios' texts to find its module by.
func TestASitesOwnProtocolIsFoundBeforeABuiltInOneOrAKeyword(t *testing.T) {
	var got struct{ Plain, Embedded, Listed string }
	if err := json.Unmarshal(testkit.Node(t, "modules.ts"), &got); err != nil {
		t.Fatal(err)
	}
	if want := "system script members raft core system script"; got.Plain != want {
		t.Errorf("without own protocols: got %q, expected %q", got.Plain, want)
	}
	if want := "own own own raft core system script"; got.Listed != want || got.Embedded != want {
		t.Errorf("got %q on the site and %q embedded elsewhere, expected %q", got.Listed, got.Embedded, want)
	}
}
