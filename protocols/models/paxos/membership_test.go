package paxos

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/runtest"
)

func TestAServerThatLostItsDiskDoesNotCountAddedServers(t *testing.T) {
	res := runtest.Passes(t, &Protocol, "cluster paxos nodes=3\nadd server\nrun 1s\ncrash n1 disk=lost\nlose n1\nrestart n1\nrun 1s")
	n1, _ := engine.Find[*server](res.Main().Recording().Head().Global(), engine.ID('n', 1))
	if n1.acceptors != 3 {
		t.Errorf("n1 counts %d acceptors, want 3", n1.acceptors)
	}
}
