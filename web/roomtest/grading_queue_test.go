package roomtest

import (
	"testing"

	"quorumlab/web/internal/testkit"
)

func TestOnlyASubmissionsOwnFaultCostsItPoints(t *testing.T) {
	const want = ": failed\n" + // without the material
		": failed\n" + // without the module
		"a: 2\n" + // two copies are graded once
		"c,crash,crash,crowded,crowded: 2, 1 Stopped during “check 2”: its worker ended unexpectedly (out of memory)., failed, 2\n" +
		"slow: grading\n" +
		": 2, waiting\n" // canceled
	if got := string(testkit.Node(t, "grading-queue.ts")); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
