package espresso

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/storeanswer"
	"quorumlab/protocols/kit/lease"
	"quorumlab/protocols/kit/lives"
)

// A storage is a storage node. It is the master of some partitions and a slave for others.
type storage struct {
	engine.Config[Params]
	beat     int // number of the last heartbeat; beat/beats is the session number
	session  lease.Holder
	replicas []replica // by partition
}

// A replica is a storage node's copy of a partition.
type replica struct {
	Replica
	nextGeneration int // the generation that it will start as master once it has drained the relay, or 0
	indexedLog
	committed int  // number of changes that the relay is known to have
	unsure    bool // the relay may lack the remaining changes
}

type (
	heartbeat struct{} // renews the session
	pull      struct{} // polls the relay
	resend    struct{} // resends unacknowledged changes
)

const (
	resendAfter = 200 * engine.Millisecond
	diskSession = "session"
	beats       = 1_000_000 // maximum heartbeats per session
)

func (n *storage) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		n.start(e, out)
	case PutMsg:
		n.put(in.From, e, out)
	case GetMsg:
		n.get(in.From, e, out)
	case Recorded:
		n.recorded(e, out)
	case resend:
		n.resend(out)
	case pull:
		n.pull(out)
	case Changes:
		for _, part := range e.Parts {
			n.follow(part, out)
		}
	case Drained:
		n.drained(e, out)
	case heartbeat:
		n.report(out)
	case Alive:
		n.session.Granted(e.Beat, out)
	case lease.Mine:
		if n.session.RunOut(e) {
			out.Note("%'s session expires with no response from Helix, so it takes its replicas offline.", n.ID)
			out.Chapter("% goes offline", n.ID)
			n.startSession(n.beat/beats+1, out)
		}
	case Expired:
		if e.Session == n.beat/beats {
			out.Note("% learns that its session has expired and takes its replicas offline.", n.ID)
			n.startSession(e.Next, out)
		}
	case StateTransition:
		if e.Session == n.beat/beats {
			n.transition(e, out)
		}
	}
}

func (n *storage) start(e engine.Start, out *engine.Out) {
	n.replicas = make([]replica, n.Params.Partitions)
	for i := range n.replicas {
		r := &n.replicas[i]
		r.reset(engine.Records[Change](e.Disk, logOf(i+1)))
		r.unsure = e.Restart
		if at := slices.Index(n.Params.nodesOf(i+1, n.Of('n')), n.ID); at == 0 {
			r.Replica = Replica{Master, 1}
		} else if at > 0 {
			r.Replica = Replica{Slave, 0}
		}
	}
	session := max(lives.Resume(e, diskSession, out), 1) // Helix remembers sessions from a lost disk
	out.SetTimer(pull{}, n.Params.Pull)
	if e.Restart {
		n.startSession(session+1, out)
		return
	}
	// The first session is granted at deployment, with no round trip to Helix.
	n.beat = beats
	n.session.Ask(n.beat, n.Params.terms(), out)
	n.session.Granted(n.beat, out)
	out.SetTimer(heartbeat{}, n.Params.Session/4)
}

// startSession starts a new session, in which every replica is offline until Helix assigns it a state.
func (n *storage) startSession(session int, out *engine.Out) {
	n.session.GiveUp(out)
	for i := range n.replicas {
		r := &n.replicas[i]
		r.nextGeneration, r.unsure, r.committed = 0, true, 0
		if r.State != "" {
			r.Replica = Replica{State: Offline}
		}
	}
	n.beat = session * beats
	out.Persist(diskSession, session)
	n.report(out)
}

// report sends Helix the state of each replica, which renews the session.
func (n *storage) report(out *engine.Out) {
	n.beat++
	n.session.Ask(n.beat, n.Params.terms(), out)
	all := make([]Replica, len(n.replicas))
	for i := range n.replicas {
		all[i] = n.replicas[i].Replica
	}
	out.Send(n.Of('h')[0], CurrentState{n.beat, all})
	out.SetTimer(heartbeat{}, n.Params.Session/4)
}

// transition applies a state transition from Helix, unless it is out of date.
func (n *storage) transition(e StateTransition, out *engine.Out) {
	r := &n.replicas[e.Partition-1]
	switch {
	case e.To == Master && r.State == Slave && e.Generation > max(r.Generation, r.nextGeneration):
		r.nextGeneration = e.Generation
		if n.Params.PromotesUndrained {
			n.becomeMaster(e.Partition, out)
			return
		}
		out.Note("% drains the relay before it takes over partition %.", n.ID, e.Partition)
		n.drain(e.Partition, out)
	case e.To == Slave && r.State == Offline:
		out.Aside("% becomes a slave for partition %.", n.ID, e.Partition)
		r.State = Slave
		n.report(out)
	case e.To == Slave && r.State != "" && e.Generation >= max(r.Generation, r.nextGeneration):
		if r.State == Master {
			out.Note("% steps down as the master of partition %.", n.ID, e.Partition)
			out.Chapter("% steps down", n.ID)
		}
		r.Replica, r.nextGeneration, r.unsure = Replica{Slave, e.Generation}, 0, r.committed < len(r.log)
		n.report(out)
	}
}

// get serves a read from the local replica.
func (n *storage) get(from engine.NodeID, e GetMsg, out *engine.Out) {
	r := &n.replicas[n.Params.partition(e.Key)-1]
	if r.State != Master && (r.State != Slave || r.unsure || !e.Slave) {
		out.Send(from, NotMaster{e.Write})
		return
	}
	seen := n.visible(r)
	value, at := r.get(e.Key, seen)
	out.NoteOne(few(e.Write), "% returns % to %.", n.ID, readText(e.Key, value), e.Write.Client)
	storeanswer.Respond(out, e.Write.Client, "")
	out.Send(from, ValueMsg{e.Write, value, at, r.log.at(seen)})
}

// visible returns the number of changes that reads can see.
func (n *storage) visible(r *replica) int {
	if n.Params.Commit == atLocal && r.State == Master {
		return len(r.log)
	}
	return r.committed
}
