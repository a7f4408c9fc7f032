package roomtest

import (
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestTheGradebookTellsAFloodFromAClass(t *testing.T) {
	t.Parallel()
	testkit.Node(t, "flood.ts")
}
