package simtest

import (
	"context"
	"errors"
	"net"
	"sync"
	"sync/atomic"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/stacks"
	"quorumlab/protocols/simtest/internal/world"
)

var errLookup = errors.New("simtest refuses name lookups; give the host's name to Node.DialContext or Node.HTTPClient")

// A lookupGuard keeps the name lookups of a run from leaving it. It refuses them, because code that dials the answer with a real
// net.Dialer would send packets to that address on the machine's network.
type lookupGuard struct {
	world   atomic.Pointer[world.World] // nil until the run begins
	logged  sync.Map                    // by process
	restore func()
}

// refuseLookups changes the default resolver in place, because libraries keep pointers to it.
func refuseLookups() *lookupGuard {
	r := net.DefaultResolver
	preferGo, dial := r.PreferGo, r.Dial
	g := &lookupGuard{restore: func() { r.PreferGo, r.Dial = preferGo, dial }}
	if dial != nil { // the test has its own name server
		return g
	}
	r.PreferGo, r.Dial = true, g.refuse
	if *inProcessFlag {
		// Package net creates a channel at its first lookup, and one from a run's bubble would be fatal in the next.
		_, _ = r.LookupHost(context.Background(), "simtest.invalid.")
	}
	return g
}

func (g *lookupGuard) refuse(context.Context, string, string) (net.Conn, error) {
	w, id := g.world.Load(), stacks.Process()
	if w == nil {
		return nil, errLookup
	}
	_, repeated := g.logged.Swap(id, true)
	if p := w.Running(id); p != nil && !repeated {
		p.Record(recording.Event{Kind: recording.Log, Text: errLookup.Error()})
	}
	return nil, errLookup
}
