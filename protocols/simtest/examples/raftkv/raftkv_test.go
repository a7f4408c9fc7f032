package raftkv

import (
	"errors"
	"flag"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"quorumlab/protocols/simtest"
)

var (
	bug     = flag.String("bug", "", "read without a barrier: local or verify")
	checks  = map[string]ReadCheck{"": Barrier, "local": Local, "verify": VerifyLeader}
	servers = []string{"kv1", "kv2", "kv3"}
)

func TestStore(t *testing.T) {
	simtest.Run(t, simtest.Options{}, func(c *simtest.Cluster) {
		for _, name := range servers {
			c.Server(name, serve)
		}
		for _, name := range []string{"alice", "bob", "carol"} {
			c.Client(name, readAndWrite)
		}
		c.RandomFaults(10 * time.Second)
		time.Sleep(time.Second)
	})
}

func serve(n *simtest.Node) {
	if checks[*bug] == nil {
		n.Failf("expected -bug=local or -bug=verify, not %q", *bug)
		return
	}
	s, err := Start(n.Name(), servers, n, Network{n.Listen(RaftPort), n.DialContext})
	if err != nil {
		n.Failf("cannot start: %v", err)
		return
	}
	defer s.Raft.Shutdown()
	n.Show("state", s.Raft.State())
	s.Raft.RegisterObserver(raft.NewObserver(nil, false, func(o *raft.Observation) bool {
		if state, ok := o.Data.(raft.RaftState); ok {
			n.Show("state", state)
		}
		return false
	}))
	http.Serve(n.Listen(80), s.Handler(checks[*bug]))
}

func readAndWrite(n *simtest.Node) {
	client := &Client{HTTP: n.HTTPClient(), Servers: servers}
	for i := 1; n.Context().Err() == nil; i++ {
		time.Sleep(time.Duration(n.Rand().IntN(100_000)) * time.Microsecond)
		if n.Rand().IntN(2) == 0 {
			write(n, client, fmt.Sprint(n.Name(), i))
		} else {
			n.Read("x", func() (string, error) { return client.Get("x") })
		}
	}
}

func write(n *simtest.Node, client *Client, value string) error {
	return n.Write("x", value, func() error {
		err := client.Put("x", value)
		if errors.Is(err, ErrNotLeader) {
			return fmt.Errorf("%w: %w", simtest.ErrRejected, err)
		}
		return err
	})
}
