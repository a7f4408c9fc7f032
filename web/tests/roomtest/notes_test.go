package roomtest

import (
	"strings"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestANoteAboutALineIsNotReplacedByTheGeneralOne(t *testing.T) {
	const want = `["The scenario is","The scenario skipped"]`
	if got := strings.TrimSpace(string(testkit.Node(t, "notes.ts"))); got != want {
		t.Errorf("the notices begin with %s, want %s", got, want)
	}
}
