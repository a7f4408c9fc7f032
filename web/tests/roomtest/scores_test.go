package roomtest

import (
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestAMeetingsSummariesAndHeadlineFollowItsCellsAndTheRoster(t *testing.T) {
	t.Parallel()
	testkit.Node(t, "scores.ts")
}
