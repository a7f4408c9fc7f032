package roomtest

import (
	"encoding/json"
	"slices"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestScreensCompareTheSameEventsHoweverFastTheRunIs(t *testing.T) {
	var paces [][2][]int
	if err := json.Unmarshal(testkit.Node(t, "agreeing.ts"), &paces); err != nil {
		t.Fatal(err)
	}
	for i, two := range paces {
		shared := 0
		for _, ev := range slices.Compact(two[0]) {
			if ev > 0 && slices.Contains(two[1], ev) {
				shared++
			}
		}
		if shared < 8 {
			t.Errorf("pace %d: in two minutes only %d events are compared by both: %v", i, shared, two)
		}
	}
}
