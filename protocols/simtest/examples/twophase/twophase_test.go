package twophase

import (
	"flag"
	"fmt"
	"sync"
	"testing"
	"time"

	"quorumlab/protocols/simtest"
)

var bug = flag.Bool("bug", false, "send each decision before saving it")

func TestAtomicity(t *testing.T) {
	run(t, func(c *simtest.Cluster) { c.RandomFaults(10 * time.Second) })
}

func run(t *testing.T, faults func(*simtest.Cluster)) {
	simtest.Run(t, simtest.Options{}, func(c *simtest.Cluster) {
		var seen outcomes
		c.Server("coordinator", func(n *simtest.Node) {
			Serve(n.Listen(7000), &Coordinator{Host: n, Participants: []string{"db1:7000", "db2:7000"}, SaveLate: *bug})
		})
		for _, name := range []string{"db1", "db2"} {
			c.Server(name, func(n *simtest.Node) {
				p := &Participant{Host: n, Coordinator: "coordinator:7000"}
				p.OnChange = func(id string, state State) { seen.check(n, id, state) }
				go p.Resolve()
				Serve(n.Listen(7000), p)
			})
		}
		commits := make(chan struct{})
		c.Client("app", func(n *simtest.Node) { submit(n, &seen, commits) })
		faults(c)
		select {
		case commits <- struct{}{}:
		case <-time.After(time.Minute):
			c.Failf("nothing committed within a minute of the last fault")
		}
	})
}

// submit runs transactions. After each commit, it releases a sender that waits on commits.
func submit(n *simtest.Node, seen *outcomes, commits <-chan struct{}) {
	for i := 1; n.Context().Err() == nil; i++ {
		id, outcome := fmt.Sprint("tx", i), Undecided
		if Call(n, 2*time.Second, "coordinator:7000", "Coordinator.Commit", id, &outcome) == nil {
			seen.check(n, id, outcome)
		}
		if outcome == Committed {
			select {
			case <-commits:
			default:
			}
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// outcomes has the first outcome that any host saw of each transaction.
type outcomes struct{ first sync.Map }

func (o *outcomes) check(n *simtest.Node, id string, state State) {
	n.Show("latest", id+" "+string(state))
	if state == Prepared || n.Context().Err() != nil { // a crashed process keeps running, but doesn't count
		return
	}
	if first, _ := o.first.LoadOrStore(id, state); first != state {
		n.Failf("%s %s on %s, but %s on another host", id, state, n.Name(), first)
	}
}
