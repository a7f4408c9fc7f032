package roomtest

import (
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestAGradebooksTotalsCSVAndReleasesMatchTheTermsFacts(t *testing.T) {
	if got := string(testkit.Node(t, "gradebook.ts")); got != "checked\n" {
		t.Errorf("the script did not reach its end: %s", got)
	}
}
