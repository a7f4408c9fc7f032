package labtest

import (
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestNoActionOfTheEditorLosesAText(t *testing.T) {
	t.Parallel()
	if got := string(testkit.Node(t, "code.ts")); got != "checked\n" {
		t.Errorf("the script did not reach its end: %s", got)
	}
}
