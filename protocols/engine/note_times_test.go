package engine_test

import (
	"testing"

	"quorumlab/protocols/engine"
)

func TestSentencesRoundDurationsUnlessTheyWouldReadTheSame(t *testing.T) {
	const us = engine.Microsecond
	for want, args := range map[string][]any{
		"8.82 s, 380 ms":   {8_825_000 * us, 380_417 * us},
		"1.005 s, 1.001 s": {1_005_000 * us, 1_001_000 * us},
		"1 s, 1 s":         {1_005_000 * us, 1_005_000 * us},
	} {
		if got := engine.Sprint("%, %", args...); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
