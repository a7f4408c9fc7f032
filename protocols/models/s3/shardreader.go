package s3

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/erasure"
)

// A shardReader fetches an object's shards until it has enough to decode.
type shardReader struct {
	Entry Entry
	Parts [][]byte     // nil if not received
	Asked []fetchState // by shard
}

type fetchState int

const (
	untried fetchState = iota
	waiting
	late // timed out, but may still arrive
	missing
	received
)

func newShardReader(e Entry) shardReader {
	g := shardReader{Entry: e, Parts: make([][]byte, len(e.At)), Asked: make([]fetchState, len(e.At))}
	for n, at := range e.At {
		if at == 0 {
			g.Asked[n] = missing
		}
	}
	return g
}

func (g *shardReader) count(a fetchState) (n int) {
	for _, b := range g.Asked {
		if a == b {
			n++
		}
	}
	return n
}

// more requests the shards that are still needed and not in flight, trying the disks in avoid last. It returns false if too few are left to try.
func (g *shardReader) more(avoid []engine.NodeID, out *engine.Out) bool {
	needs := g.Entry.Data - g.count(received) - g.count(waiting)
	for _, avoided := range [...]bool{false, true} {
		for n, at := range g.Entry.At {
			if needs > 0 && g.Asked[n] == untried && slices.Contains(avoid, at) == avoided {
				out.Send(at, Fetch{g.Entry.Write, n})
				g.Asked[n] = waiting
				needs--
			}
		}
	}
	return needs <= 0
}

// awaited returns the disks whose responses are outstanding.
func (g *shardReader) awaited() (disks []engine.NodeID) {
	for n, at := range g.Entry.At {
		if g.Asked[n] == waiting {
			disks = append(disks, at)
		}
	}
	return disks
}

// timeout gives up on the outstanding fetches and tries other disks. If there are too few, it retries those that timed out.
func (g *shardReader) timeout(out *engine.Out) {
	for n := range g.Asked {
		if g.Asked[n] == waiting {
			g.Asked[n] = late
		}
	}
	if !g.more(nil, out) {
		for n := range g.Asked {
			if g.Asked[n] == late {
				g.Asked[n] = untried
			}
		}
		g.more(nil, out)
	}
}

// take records a fetched shard, or that it is missing.
func (g *shardReader) take(e Fetched) {
	if e.Write != g.Entry.Write || g.Asked[e.N] == received {
		return
	}
	g.Asked[e.N] = missing
	if e.Has {
		g.Parts[e.N], g.Asked[e.N] = e.Bytes, received
	}
}

func (g *shardReader) enough() bool { return g.count(received) >= g.Entry.Data }

func (g *shardReader) lost() bool { return len(g.Asked)-g.count(missing) < g.Entry.Data }

func (g *shardReader) body() string {
	return string(erasure.Join(g.Parts, g.Entry.Data, g.Entry.Size))
}
