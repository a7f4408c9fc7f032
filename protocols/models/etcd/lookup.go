package etcd

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/raft"
)

// readAgain is the timer that retries a ReadIndex request.
type readAgain struct{}

const readIndexRetry = 500 * engine.Millisecond

// A readBatch holds the linearizable lookups that are waiting for ReadIndex. One request serves all lookups that arrived before it.
type readBatch struct {
	lookups []lookup
	asked   int // ReadIndex requests started so far
	asking  bool
	again   int // retries of the current request
}

type lookup struct {
	For   engine.NodeID
	Range Range
	Key   RangeKey // in place of Range, if its Key is set
	Since int      // the first ReadIndex request that can serve it
}

// lookup serves a serializable Range immediately, and a linearizable one after ReadIndex.
func (n *server) lookup(in engine.Input, l lookup, out *engine.Out) {
	if l.For = in.From; l.Range.Serializable || l.Key.Serializable {
		n.found(l, out)
		return
	}
	l.Since = n.asked + 1
	n.lookups = append(n.lookups, l)
	if !n.asking {
		n.startReadIndex(in, out)
	}
}

func (n *server) found(l lookup, out *engine.Out) {
	if l.Key.Key != "" {
		out.Send(l.For, n.rangeKey(l.Key))
		return
	}
	out.Send(l.For, RangeResponse{l.Range.Lookup, n.revision, n.withPrefix(l.Range.Prefix)})
}

// startReadIndex starts a new ReadIndex request.
func (n *server) startReadIndex(in engine.Input, out *engine.Out) {
	n.asked++
	n.asking, n.again = true, 0
	n.confirm(in, out)
}

func (n *server) confirm(in engine.Input, out *engine.Out) {
	out.SetTimer(readAgain{}, readIndexRetry)
	out.In(scope, &n.raft, engine.Input{Event: raft.Confirm{Name: n.readTag()}, From: n.lookups[0].For, Now: in.Now})
}

func (n *server) readTag() string { return n.tag(0) + strconv.Itoa(n.asked) }

// readAgain retries a ReadIndex request that may have been lost, until the request timeout.
func (n *server) readAgain(in engine.Input, out *engine.Out) {
	if n.again++; len(n.lookups) > 0 && engine.Duration(n.again)*readIndexRetry < n.Params.requestTimeout() {
		n.confirm(in, out)
		return
	}
	out.NoteOne(len(n.lookups) > 0, "%'s ReadIndex request times out, so it drops the lookups that were waiting for it.", n.ID)
	n.asking, n.lookups = false, nil
}

// answerLookups responds to the lookups whose read index has been applied.
func (n *server) answerLookups(in engine.Input, out *engine.Out) {
	if !slices.Contains(n.raft.Confirmed(), n.readTag()) || !n.asking {
		return
	}
	n.asking = false
	out.CancelTimer(readAgain{})
	n.lookups = slices.DeleteFunc(n.lookups, func(l lookup) bool {
		if l.Since <= n.asked {
			n.found(l, out)
			return true
		}
		return false
	})
	if len(n.lookups) > 0 {
		n.startReadIndex(in, out)
	}
}
