package sharding

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
)

func TestReplyTextShowsTheDisplayedReason(t *testing.T) {
	refusal := Impossible{whyNotOneGroup}
	if got := engine.TextOf(Reply{Result: refusal}); !strings.HasPrefix(got, "Impossible name=") || !strings.Contains(got, refusal.reason()) {
		t.Errorf("got %q", got)
	}
}
