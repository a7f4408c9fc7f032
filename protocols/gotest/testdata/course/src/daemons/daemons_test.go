package daemons

import (
	"log"
	"slices"
	"testing"
	"time"

	"course/labrpc"
)

func TestRestarts(t *testing.T) {
	network := labrpc.MakeNetwork()
	defer network.Close()
	servers := make([]*Daemon, 3)
	defer func() {
		for _, d := range servers {
			if d != nil {
				d.Crash()
			}
		}
	}()
	boots := 0
	start := func(i int, disk Disk) {
		boots++
		var err error
		servers[i], err = Start(network, i, len(servers), boots, disk)
		must(t, err)
	}
	for i := range servers {
		start(i, Disk{})
	}
	for round := range 5 {
		leader := agree(t, servers, 2*round)
		disk, err := servers[leader].Crash()
		servers[leader] = nil
		must(t, err)
		agree(t, servers, 2*round+1)
		start(leader, disk)
	}
	agree(t, servers, 10)
}

// agree proposes command until every running server has applied it, and returns the leader.
func agree(t *testing.T, servers []*Daemon, command int) int {
	t.Helper()
	for range 40 {
		leader, done := -1, true
		var longest []int
		for i, d := range servers {
			if d == nil {
				continue
			}
			var status Status
			must(t, d.Ask("Status", nil, &status))
			if n := min(len(longest), len(status.Applied)); !slices.Equal(longest[:n], status.Applied[:n]) {
				log.Fatalf("apply error: server %d applied %v, and another %v", i, status.Applied, longest)
			}
			if len(status.Applied) > len(longest) {
				longest = status.Applied
			}
			done = done && slices.Contains(status.Applied, command)
			if status.Leads {
				leader = i
			}
		}
		if leader >= 0 && done {
			return leader
		}
		if leader >= 0 {
			must(t, servers[leader].Ask("Start", labrpc.Encode(command), new(int)))
		}
		time.Sleep(250 * time.Millisecond)
	}
	t.Fatalf("no agreement on command %d", command)
	return -1
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
