package cluster

import (
	"context"
	"fmt"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/node"
	"quorumlab/protocols/maelstrom/internal/workload"
)

// A fake is a module whose nodes run in this process. It is called with each message, and with nil every tick.
type fake func(n *fakeNode, message trace.Object)

const tick = 100 * time.Millisecond

type fakeNode struct {
	node.Output
	handle   fake
	name     string
	peers    []any
	nextTick time.Duration
	err      error
}

func (f fake) Reset(context.Context) error { return nil }

func (f fake) Start(context.Context, [32]byte, time.Time) (node.Guest, error) {
	return &fakeNode{handle: f}, nil
}

func (n *fakeNode) Kill(context.Context) error { return nil }

func (n *fakeNode) Step(_ context.Context, now time.Duration, input []byte) (node.Output, error) {
	n.Output = node.Output{}
	if input != nil {
		message := trace.Decode(input)
		if body := bodyOf(message); body["type"] == "init" {
			n.name, n.peers = body["node_id"].(string), body["node_ids"].([]any)
		}
		n.handle(n, message)
	} else if now >= n.nextTick {
		n.nextTick = now + tick
		n.handle(n, nil)
	}
	n.Wake = max(now, n.nextTick)
	return n.Output, n.err
}

func bodyOf(message trace.Object) trace.Object {
	body, _ := message["body"].(trace.Object)
	return body
}

func (n *fakeNode) print(format string, args ...any) {
	n.Stdout = fmt.Appendf(n.Stdout, format, args...)
}

func (n *fakeNode) send(dest any, body trace.Object) {
	n.print("%s\n", trace.JSON(trace.Object{"src": n.name, "dest": dest, "body": body}))
}

func (n *fakeNode) reply(request, body trace.Object) {
	body["in_reply_to"] = bodyOf(request)["msg_id"]
	n.send(request["src"], body)
}

// chatty answers the requests of broadcast without storing anything, and pings every other node on each tick.
func chatty(n *fakeNode, message trace.Object) {
	switch kind := bodyOf(message)["type"]; kind {
	case nil:
		for _, peer := range n.peers {
			if peer != n.name {
				n.send(peer, trace.Object{"type": "ping"})
			}
		}
	case "read":
		n.reply(message, trace.Object{"type": "read_ok", "messages": nil})
	case "init", "topology", "broadcast":
		n.reply(message, trace.Object{"type": kind.(string) + "_ok"})
	}
}

// onRequest is chatty, except for one type of request.
func onRequest(kind string, handle fake) fake {
	return func(n *fakeNode, message trace.Object) {
		if bodyOf(message)["type"] == kind {
			handle(n, message)
		} else {
			chatty(n, message)
		}
	}
}

func configOf(f fake, nodes int) Config {
	c := Config{
		Config: workload.Config{Name: workload.Broadcast, Concurrency: nodes, Topology: "grid"}, Module: f, Seed: 1,
		TimeLimit: 5 * time.Second, Rate: 20, LatencyDist: "constant", NemesisInterval: time.Second / 2, MessagesMax: 1_000_000,
	}
	for i := range nodes {
		c.Nodes = append(c.Nodes, fmt.Sprint("n", i))
	}
	return c
}

func mustRun(t *testing.T, c Config) *trace.Run {
	t.Helper()
	run, err := Run(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	return run
}
