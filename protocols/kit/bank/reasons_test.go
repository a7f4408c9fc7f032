package bank

import (
	"testing"

	"quorumlab/protocols/engine"
)

func TestStoredReasonsAreRewordedForDisplay(t *testing.T) {
	for result, want := range map[engine.Texter]string{
		Refused{"n4 is no participant"}:                        "n4 is not a participant",
		Refused{"it names n3.bob twice"}:                       "the transaction lists n3.bob twice",
		Refused{"what it takes and what it gives differ by 5"}: "the moves must sum to 0, not 5",
		Refused{"100 are on it"}:                               "the balance is 100, not 0",
		Aborted{"n2 voted no"}:                                 "aborted: n2 voted no",
	} {
		if got := result.Text(); got != want {
			t.Errorf("%v is shown as %q, want %q", result, got, want)
		}
	}
}
