package raft

import (
	"fmt"
	"log"
	"math/rand"
	"sync"
	"testing"
	"time"

	"course/labrpc"
)

// A cluster runs servers on one network, and checks what they apply. Only the test's goroutine uses the fields above mu.
type cluster struct {
	t             *testing.T
	net           *labrpc.Network
	snapshotEvery int     // in entries; 0 means never
	rafts         []*Raft // nil while crashed
	disks         []*Persister
	ends          [][]string // by sender and receiver
	connected     []bool     // on the main side of the partition
	boots         int
	commands      int

	mu      sync.Mutex
	history []interface{} // the applied commands, from index 1
	applied []*int        // the last index that each server's latest incarnation applied
}

func newCluster(t *testing.T, n, snapshotEvery int) *cluster {
	c := &cluster{
		t: t, net: labrpc.MakeNetwork(), snapshotEvery: snapshotEvery,
		rafts: make([]*Raft, n), disks: make([]*Persister, n), ends: make([][]string, n),
		connected: make([]bool, n), applied: make([]*int, n),
	}
	for i := range c.rafts {
		c.disks[i], c.connected[i] = &Persister{}, true
	}
	c.restartAll()
	return c
}

func (c *cluster) close() {
	for _, rf := range c.rafts {
		if rf != nil {
			rf.Kill()
		}
	}
	c.net.Close()
}

// restartAll starts each server that is not running.
func (c *cluster) restartAll() {
	for i, rf := range c.rafts {
		if rf == nil {
			c.start(i)
		}
	}
}

func (c *cluster) start(i int) {
	c.boots++
	c.ends[i] = nil
	var peers []*labrpc.ClientEnd
	for to := range c.rafts {
		name := fmt.Sprintf("boot%d:%d>%d", c.boots, i, to)
		c.ends[i] = append(c.ends[i], name)
		peers = append(peers, c.net.MakeEnd(name))
		c.net.Connect(name, to)
	}
	applyCh := make(chan ApplyMsg)
	c.rafts[i], c.applied[i] = Make(peers, i, c.disks[i], applyCh), new(int)
	go c.consume(i, c.rafts[i], c.applied[i], applyCh)
	c.net.AddServer(i, labrpc.MakeServer(c.rafts[i]))
	c.rewire()
}

func (c *cluster) crash(i int) {
	rf := c.rafts[i]
	c.rafts[i] = nil
	c.rewire()
	c.net.DeleteServer(i)
	c.disks[i] = c.disks[i].Copy()
	rf.Kill()
}

// partition cuts the given servers off from the rest, but not from each other. Without any, it heals the network.
func (c *cluster) partition(minority ...int) {
	for i := range c.connected {
		c.connected[i] = true
	}
	for _, i := range minority {
		c.connected[i] = false
	}
	c.rewire()
}

func (c *cluster) rewire() {
	for from, names := range c.ends {
		for to, name := range names {
			c.net.Enable(name, c.rafts[from] != nil && c.rafts[to] != nil && c.connected[from] == c.connected[to])
		}
	}
}

// consume is the service of one incarnation. Its snapshot is the history so far, as text.
func (c *cluster) consume(i int, rf *Raft, applied *int, applyCh chan ApplyMsg) {
	for msg := range applyCh {
		c.mu.Lock()
		c.checkApply(i, *applied, msg)
		*applied = msg.CommandIndex
		var snapshot []byte
		if msg.SnapshotValid {
			*applied = msg.SnapshotIndex
		} else if c.snapshotEvery > 0 && (*applied+i)%c.snapshotEvery == 0 {
			snapshot = []byte(fmt.Sprint(c.history[:*applied]))
		}
		c.mu.Unlock()
		if snapshot != nil {
			rf.Snapshot(msg.CommandIndex, snapshot)
		}
	}
}

func (c *cluster) checkApply(i, applied int, msg ApplyMsg) {
	switch index := msg.CommandIndex; {
	case msg.SnapshotValid:
		index = msg.SnapshotIndex
		if index <= applied || index > len(c.history) || string(msg.Snapshot) != fmt.Sprint(c.history[:index]) {
			log.Fatalf("apply error: server %d applied a wrong snapshot of index %d after index %d", i, index, applied)
		}
	case index != applied+1:
		log.Fatalf("apply error: server %d: apply out of order after index %d, with index %d", i, applied, index)
	case index > len(c.history):
		c.history = append(c.history, msg.Command)
	case c.history[index-1] != msg.Command:
		log.Fatalf("apply error: server %d applied %v at index %d, not %v", i, msg.Command, index, c.history[index-1])
	}
}

// leader waits until a server on the main side leads in that side's latest term, and returns it and the term.
func (c *cluster) leader() (int, int) {
	c.t.Helper()
	for try := 0; try < 200; try++ {
		found, latest := nobody, 0
		for i, rf := range c.rafts {
			if rf == nil || !c.connected[i] {
				continue
			}
			term, leads := rf.GetState()
			if term > latest {
				found, latest = nobody, term
			}
			if leads && term == latest {
				if found != nobody {
					c.t.Fatalf("servers %d and %d both lead in term %d", found, i, term)
				}
				found = i
			}
		}
		if found != nobody {
			return found, latest
		}
		pause(50, 50)
	}
	c.t.Fatalf("no leader after 10 s")
	return nobody, 0
}

// propose gives server i count new commands, and returns the index of the last, or -1 if it was refused.
func (c *cluster) propose(i, count int) (index int) {
	for ; count > 0; count-- {
		c.commands++
		index, _, _ = c.rafts[i].Start(c.commands)
	}
	return index
}

// burst gives count commands, some milliseconds apart, to each server that believes it leads.
func (c *cluster) burst(count int) {
	for ; count > 0; count-- {
		for i, rf := range c.rafts {
			if rf != nil {
				c.propose(i, 1)
			}
		}
		pause(0, 15)
	}
}

// agree proposes commands until every running server on the main side has applied one.
func (c *cluster) agree() {
	c.t.Helper()
	for try := 0; try < 8; try++ {
		i, _ := c.leader()
		index := c.propose(i, 1)
		for wait := 0; index > 0 && wait < 30; wait++ {
			pause(40, 40)
			if c.allApplied(index, c.commands) {
				return
			}
		}
	}
	c.t.Fatalf("no agreement on command %d", c.commands)
}

func (c *cluster) allApplied(index, command int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i, rf := range c.rafts {
		if rf != nil && c.connected[i] && *c.applied[i] < index {
			return false
		}
	}
	return c.history[index-1] == command
}

// pause sleeps for a random number of milliseconds in a range.
func pause(least, most int) {
	time.Sleep(time.Duration(least+rand.Intn(most-least+1)) * time.Millisecond)
}
