package rerun

import (
	"slices"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/internal/explain/story"
)

func TestAnotherSizeIsNeverGuessedAsAFix(t *testing.T) {
	script, err := scenario.Parse(all.Protocol("kafka").Sandbox.Scenario, all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	s := &Search{original: &Original{Script: script, Sandbox: true}, before: &story.Findings{}}
	s.propose()
	for settings, want := range map[string]bool{"min-insync-replicas=3": true, "partitions=1": false, "broker=1": false} {
		if got := slices.ContainsFunc(s.candidates, func(f Fix) bool { return f.Settings == settings }); got != want {
			t.Errorf("%s is tried: %t, want %t", settings, got, want)
		}
	}
}
