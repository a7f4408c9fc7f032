package roomtest

import (
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestAStudentsPageFetchesItsGradesAgainAtADeadline(t *testing.T) {
	t.Parallel()
	testkit.Node(t, "student-freshness.ts")
}
