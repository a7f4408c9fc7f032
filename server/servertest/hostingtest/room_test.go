package hostingtest

import (
	"context"
	"testing"
	"time"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/sim"
	"quorumlab/server/rooms/guest"
	"quorumlab/server/rooms/wire"
)

const raftScenario = "cluster raft nodes=3 seed=7\n"

// bounded returns a context that turns a hang into a failure.
func bounded(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	t.Cleanup(cancel)
	return ctx
}

// openRoom opens a room that is paused at one second, and in which students may act.
func openRoom(t *testing.T, site, scenario string) wire.Pass {
	t.Helper()
	act, err := guest.Rights("act")
	if err != nil {
		t.Fatal(err)
	}
	pass, err := guest.Open(bounded(t), site, wire.Opening{Name: "Teacher", Scenario: scenario, At: []int64{int64(engine.Second)}, Can: int(act)})
	if err != nil {
		t.Fatalf("opening a room: %v", err)
	}
	return pass
}

func joinRoom(t *testing.T, site, code, name string) wire.Pass {
	t.Helper()
	pass, err := guest.Join(bounded(t), site, code, name)
	if err != nil {
		t.Fatalf("%s joins room %s: %v", name, code, err)
	}
	return pass
}

// enter connects to a room's WebSocket and waits for its log.
func enter(t *testing.T, site string, pass wire.Pass) *guest.Guest {
	t.Helper()
	g := guest.Enter(t.Context(), guest.Config{Servers: []string{site}, Pass: pass, Protocol: all.Protocol, Say: func(text string) { t.Log(text) }})
	t.Cleanup(g.Leave)
	if err := g.Arrive(bounded(t)); err != nil {
		t.Fatalf("entering room %s: %v", pass.Code, err)
	}
	return g
}

// act performs an action and waits until it is saved.
func act(t *testing.T, g *guest.Guest, line string) {
	t.Helper()
	out, err := g.Type(bounded(t), line)
	if err != nil || out.Reason != "" {
		t.Fatalf("%s: %v %s", line, err, out.Say)
	}
}

// catchUp waits until g has as much of the log as other has now.
func catchUp(t *testing.T, g, other *guest.Guest) {
	t.Helper()
	want := len(other.Log())
	for ctx := bounded(t); len(g.Log()) < want; {
		select {
		case <-ctx.Done():
			t.Fatalf("received %d of %d log entries", len(g.Log()), want)
		case <-time.After(5 * time.Millisecond):
		}
	}
}

// runHash returns the hash of the room's run at three seconds, well after the actions.
func runHash(t *testing.T, g *guest.Guest) uint64 {
	t.Helper()
	branch, _ := g.Shown()
	moment, err := g.Compute(branch, sim.Position{At: engine.Time(3 * engine.Second), Place: roomlog.All})
	if err != nil {
		t.Fatal(err)
	}
	return moment.Hash
}
