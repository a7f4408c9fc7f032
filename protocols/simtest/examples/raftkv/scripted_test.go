package raftkv

import (
	"fmt"
	"testing"
	"time"

	"quorumlab/protocols/simtest"
)

// kv1 restarts with an empty state machine, and is elected by a follower that is far behind. That follower confirms
// the leadership at once, but needs several batches of 64 entries before kv1 can commit and apply anything.
func TestScriptedNewLeader(t *testing.T) {
	simtest.Run(t, simtest.Options{}, func(c *simtest.Cluster) {
		c.Do("set latency=1ms")
		c.Server("kv1", serve)
		c.Server("kv2", serve)
		c.Server("kv3", serve)
		c.Do("crash kv3")
		repeat(c, "alice", 200, func(n *simtest.Node, client *Client, attempt int) error {
			return write(n, client, fmt.Sprint(attempt))
		})
		c.Do("crash kv1")
		c.Do("crash kv2")
		c.Do("link kv1 kv3 latency=20ms both=true")
		c.Do("restart kv1")
		c.Do("restart kv3")
		repeat(c, "bob", 1, func(n *simtest.Node, client *Client, _ int) error {
			_, err := n.Read("x", func() (string, error) { return client.Get("x") })
			return err
		})
	})
}

// repeat adds a client, and waits until its operation has succeeded count times.
func repeat(c *simtest.Cluster, name string, count int, operation func(*simtest.Node, *Client, int) error) {
	done := make(chan struct{})
	c.Client(name, func(n *simtest.Node) {
		defer close(done)
		client := &Client{HTTP: n.HTTPClient(), Servers: servers[:2]}
		for attempt := 1; count > 0 && n.Context().Err() == nil; attempt++ {
			if operation(n, client, attempt) == nil {
				count--
			} else {
				time.Sleep(10 * time.Millisecond)
			}
		}
	})
	select {
	case <-done:
	case <-time.After(time.Minute):
		c.Failf("%s did not finish within a minute", name)
	}
}
