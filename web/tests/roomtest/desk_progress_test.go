package roomtest

import (
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestTheDeskKnowsTheWeekAndTheNextTopic(t *testing.T) {
	t.Setenv("TZ", "America/New_York")
	testkit.Node(t, "desk-progress.ts")
}
