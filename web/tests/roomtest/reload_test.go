package roomtest

import (
	"encoding/json"
	"maps"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestAReloadedPageSendsNothingStale(t *testing.T) {
	var got map[string]string
	if err := json.Unmarshal(testkit.Node(t, "reload.ts"), &got); err != nil {
		t.Fatal(err)
	}
	want := map[string]string{
		"Play, soon":               "sent",
		"Play, a minute later":     "reported",
		"Play, clock set back":     "reported",
		"Play, already in the log": "",
		"plan, newer here":         "part 1, uploaded",
		"plan, newer in the room":  "part 2",
	}
	if !maps.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
