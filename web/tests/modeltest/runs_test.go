package modeltest

import (
	"encoding/json"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

// Each promise in runs.ts is a subtest.
func TestThePagesModelOfARun(t *testing.T) {
	var found map[string][]string
	if err := json.Unmarshal(testkit.Node(t, "print-faults.ts"), &found); err != nil {
		t.Fatal(err)
	}
	if len(found) == 0 {
		t.Fatal("nothing was promised")
	}
	for promise, faults := range found {
		t.Run(promise, func(t *testing.T) {
			for _, f := range faults {
				t.Error(f)
			}
		})
	}
}
