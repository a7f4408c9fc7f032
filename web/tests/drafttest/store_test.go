package drafttest

import (
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestTheStoreKeepsWhatItReplacesWithinItsLimits(t *testing.T) {
	t.Parallel()
	if got := string(testkit.Node(t, "store.ts")); got != "checked\n" {
		t.Errorf("the script did not reach its end: %s", got)
	}
}
