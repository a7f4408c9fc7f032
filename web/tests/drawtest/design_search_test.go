package drawtest

import (
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestASearchOfThePaletteFindsAPartOrTheNearest(t *testing.T) {
	if out := string(testkit.Node(t, "design-search.ts")); out != "checked\n" {
		t.Error(out)
	}
}
