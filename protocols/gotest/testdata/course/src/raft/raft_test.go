package raft

import (
	"math/rand"
	"testing"
)

func TestElectionA(t *testing.T) {
	c := newCluster(t, 3, 0)
	defer c.close()
	c.leader()
	pause(700, 700)
	_, before := c.leader()
	pause(1500, 1500)
	if _, after := c.leader(); after != before {
		t.Fatalf("the term went from %d to %d without a fault", before, after)
	}
	for round := 0; round < 5; round++ {
		old, _ := c.leader()
		c.partition(old)
		c.leader()
		c.partition()
		pause(250, 350)
	}
	c.leader()
}

func TestAgreementB(t *testing.T) {
	c := newCluster(t, 5, 0)
	defer c.close()
	for round := 0; round < 5; round++ {
		// A common prefix, then a long tail that only a minority has.
		old, _ := c.leader()
		c.propose(old, 7)
		c.agree()
		ally := (old + 1) % 5
		c.partition(old, ally)
		c.propose(old, 5)
		c.agree()

		// The minority joins one server whose log is shorter but newer, and which alone can win.
		current, _ := c.leader()
		other := (ally + 1) % 5
		if other == current {
			other = (other + 1) % 5
		}
		c.partition(current, other)
		c.agree()
		c.partition()
		c.agree()
	}
}

// As in Figure 8 of the paper, leaders crash with entries that only some of the others have.
func TestCrashesC(t *testing.T) {
	c := newCluster(t, 5, 0)
	defer c.close()
	c.agree()
	for round := 0; round < 16; round++ {
		i, _ := c.leader()
		pause(0, 120)
		if rand.Intn(2) == 0 {
			c.partition(i, rand.Intn(5))
		}
		c.propose(i, 1+rand.Intn(3))
		pause(0, 30)
		c.crash(i)
		c.partition()
		if round%3 == 2 {
			c.restartAll()
		}
	}
	c.restartAll()
	c.agree()
}

func TestUnreliableC(t *testing.T) {
	c := newCluster(t, 5, 0)
	defer c.close()
	c.net.SetFaults(true, false)
	c.agree()
	for round := 0; round < 36; round++ {
		c.net.SetFaults(true, round >= 4)
		c.burst(1 + rand.Intn(4))
		pause(100, 450)
		if round >= 4 {
			c.partition(rand.Perm(5)[:rand.Intn(3)]...)
			c.isolateLeaders()
		}
	}
	c.net.SetFaults(false, false)
	c.partition()
	c.agree()
}

// isolateLeaders cuts off, half of the time, each server that believes it leads.
func (c *cluster) isolateLeaders() {
	for i, rf := range c.rafts {
		if _, leads := rf.GetState(); leads && rand.Intn(2) == 0 {
			c.partition(i)
		}
	}
}

func TestSnapshotsD(t *testing.T) {
	c := newCluster(t, 3, 5)
	defer c.close()
	for round := 0; round < 6; round++ {
		// Late replies make the leader send snapshots to followers that have the entries already.
		c.agree()
		c.net.SetFaults(true, true)
		c.burst(12)
		pause(100, 200)
		c.net.SetFaults(true, false)

		laggard := rand.Intn(3)
		if round%2 == 0 {
			c.partition(laggard)
		} else {
			c.crash(laggard)
		}
		c.leader()
		c.burst(8)
		c.agree()
		c.partition()
		c.restartAll()
		c.burst(4)
		pause(200, 300)
	}
	c.agree()
	for i, disk := range c.disks {
		if size := disk.RaftStateSize(); size > 500 || len(disk.ReadSnapshot()) == 0 {
			t.Fatalf("server %d did not compact its log: its state has %d bytes", i, size)
		}
	}
}
