package bank

import (
	"testing"

	"quorumlab/protocols/engine"
)

func TestAccountsGoDownTheAlphabet(t *testing.T) {
	last := ""
	for round := range 2 {
		for n := 2; n < 2+ParticipantsMax; n++ {
			name := AccountsOf(engine.ID('n', n), 1)[round].Name
			if name <= last {
				t.Errorf("n%d has %s, which is not behind %s", n, name, last)
			}
			last = name
		}
	}
	if got := AccountsOf(engine.ID('n', 10), 5)[0]; got != (Holding{"alice", 5}) {
		t.Errorf("one more than all begins with %v, not anew", got)
	}
}
