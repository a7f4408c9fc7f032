package dynamo

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// A node stores replicas and coordinates client requests.
type node struct {
	coordinator
	objects      []*object   // sorted by key
	hintCounts   []hintCount // totals over all objects, by target node
	forest       forest
	forwarded    []forwarded // puts forwarded to another coordinator
	first        int         // initial clock counter for each key; nonzero after a disk loss
	handoffArmed bool        // the handoff timer is set
	moved        int         // keys that it stopped replicating in the last membership change
}

type (
	slow    Request  // response timeout
	handoff struct{} // probe unreachable nodes and retry handoffs
	sync    struct{} // run anti-entropy
	gossip  struct{} // gossip membership
)

func (n *node) Step(in engine.Input, out *engine.Out) {
	if n.markUp(in.From) {
		out.Note("% hears from % and marks it reachable again.", n.ID, in.From)
		n.handOff(in.From, out)
	}
	switch e := in.Event.(type) {
	case engine.Start:
		n.start(e, out)
	case Join:
		n.change(in.Op, e.Node, true, out)
	case Leave:
		n.change(in.Op, e.Node, false, out)
	case gossip:
		n.sendGossip(out)
	case Gossip:
		n.handleGossip(in.From, e, out)
	case PutMsg:
		n.put(in.From, e, out)
	case PutOk:
		n.relayResponse(e.Req, e, out)
	case UnavailableMsg:
		n.relayResponse(e.Req, e, out)
	case GetMsg:
		n.get(in.From, e, out)
	case Store:
		n.store(in.From, e, out)
	case Stored:
		n.handleResponse(in.From, e.Req, nil, out)
	case Fetch:
		out.Aside("% sends % its versions of %.", n.ID, in.From, e.Key)
		out.Send(in.From, Versions{e.Req, n.has(e.Key)})
	case Versions:
		n.handleResponse(in.From, e.Req, e.Found, out)
	case slow:
		n.handleTimeout(Request(e), out)
	case Repair:
		n.take(e.Key, e.Versions, out)
	case handoff:
		n.probeAndHandOff(out)
	case Handoff:
		n.acceptHandoff(in.From, e, out)
	case HandedOff:
		n.handedOff(in.From, e, out)
	case sync:
		n.startAntiEntropy(out)
	case Tree:
		n.compareHashes(in.From, e, out)
	case Leaves:
		n.exchangeKeys(in.From, e, out)
	}
}

func (n *node) start(e engine.Start, out *engine.Out) {
	n.members = founders(&n.Birth)
	known := e.Disk.Get(diskMembers, &n.members)
	e.Disk.Get(diskFirst, &n.first)
	n.ring = place(n.members, &n.Params)
	if !known {
		if e.Restart {
			n.first = counterGap * (1 + out.Choose(counterGap))
			out.Persist(diskFirst, n.first)
			out.Note("% restarts with an empty disk.", n.ID)
		}
		out.Persist(diskMembers, n.members)
	}
	n.load(e.Disk)
	out.SetTimerIn(gossip{}, engine.Between(0, n.Params.Gossip))
	if n.Params.Sync > 0 {
		out.SetTimerIn(sync{}, engine.Between(0, n.Params.Sync))
	}
	if n.Joining && len(n.members) == 0 {
		out.Broadcast(n.Peers(), Gossip{})
	}
	n.scheduleHandoff(out)
}

// few reports whether a request is among the client's first 6, which are narrated individually.
func few(r Request) bool { return lives.Count(r.N) <= 6 }

// keysFew is the most keys that a node can have and still narrate each handoff.
const keysFew = 5

// counterGap spaces out the clock counters of a node that has lost its disk: it resumes from a random multiple, up to counterGap². It does
// not know which counters it has used, and reusing one would make two writes indistinguishable.
const counterGap = 1000
