package replication

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// A server is a replica. It stores a log, and serves reads from the applied prefix.
type server struct {
	engine.Config[Params]
	log       []Record
	history   History // the epochs in the log; the last is the current one
	promised  Epoch   // messages from earlier epochs are rejected; never before the current epoch
	applied   int     // length of the log prefix that reads see
	replaying bool    // the next record is being applied
	waiting   []GetMsg

	leadership
	candidacy candidacy
	lease     lease
}

// Server timers.
type (
	replay   struct{} // a record has been applied
	resend   struct{} // retransmit to followers that are behind
	fallback struct{} // the semi-sync timeout
	again    struct{} // resend a promotion's unanswered requests
	renew    struct{} // renew the lease
	expired  struct {
		Beat int `id:"true"`
	}
	free struct{} // the lease that this server granted has expired
)

func (n *server) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		n.start(e, out)
	case PutMsg:
		n.put(in.From, e, out)
	case GetMsg:
		n.redirectReader(e, out)
		n.get(e, out)
	case Connect:
		n.connected(in.From, out)
	case Follow:
		n.follow(in.From, e, out)
	case Append:
		n.receive(in.From, e, out)
	case replay:
		n.replayed(out)
	case Ack:
		n.acked(in.From, e, out)
	case resend:
		n.resend(out)
	case fallback:
		n.fallBack(out)
	case Deposed:
		n.learnEpoch(e.LeaderEpoch, out)
	case Ping:
		out.Send(in.From, Pong{n.promised, n.isLeader(), n.history.position(len(n.log))})
	default:
		n.stepFailover(in, out)
	}
}

// stepFailover handles promotion and lease events.
func (n *server) stepFailover(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case Promote:
		n.promote(in.Op, e.Force, out)
	case PromoteMsg:
		n.promote(0, false, out)
	case PositionMsg:
		n.reportPosition(in.From, e, out)
	case Records:
		n.handleRecords(in.From, e, out)
	case again:
		n.requestPositions(out)
	case renew:
		n.renew(out)
	case Lease:
		n.grant(in.From, e, out)
	case Grant:
		n.granted(in.From, e, out)
	case expired:
		n.expire(e.Beat, out)
	case free:
		n.free(out)
	}
}

// epoch returns the server's current epoch.
func (n *server) epoch() Epoch { return n.history[len(n.history)-1].Epoch }

// isLeader reports whether the server believes that it is the leader.
func (n *server) isLeader() bool { return n.epoch().Leader == n.ID && n.minEpoch() == n.epoch() }

// minEpoch returns the oldest epoch whose messages the server accepts.
func (n *server) minEpoch() Epoch {
	if n.Params.BreaksPromise {
		return n.epoch()
	}
	return n.promised
}

// Disk keys.
const (
	diskLog   = "log"
	diskState = "state"
)

// state is persisted in a single write, so a crash can't tear it.
type state struct {
	History  History
	Promised Epoch
}

func (n *server) persist(out *engine.Out) { out.Persist(diskState, state{n.history, n.promised}) }

func (n *server) start(e engine.Start, out *engine.Out) {
	first := Epoch{1, n.Of('n')[0]}
	s := state{History{{first, 0, len(n.Peers()) + 1}}, first}
	e.Disk.Get(diskState, &s)
	n.history, n.promised, n.log = s.History, s.Promised, engine.Records[Record](e.Disk, diskLog)
	if n.Params.ForgetsPromise && n.promised != n.epoch() {
		out.Note("% has forgotten its promise to reject older epochs, so it returns to the epoch that it was in before.", n.ID)
		n.promised = n.epoch()
	}
	n.applied = len(n.log) // recovery applies the whole log, acknowledged or not
	if e.Restart && n.Params.Lease > 0 {
		n.bind(n.promised, out) // the server may have granted a lease before it crashed
		n.lease.Beat = lives.Begin(e, out)
		n.lease.Over = n.lease.Beat // grants to earlier incarnations count as expired
	}
	switch {
	case n.isLeader():
		if n.Params.Mode == async && n.Params.Acks > 0 {
			out.Note("% ignores acks=%: with mode=async it never waits for followers.", n.ID, n.Params.Acks)
		}
		n.becomeLeader(!e.Restart, out)
	case n.promised.Leader == n.ID:
		out.Note("% resumes its promotion and asks the other servers for their log positions.", n.ID)
		n.candidacy = candidacy{Epoch: n.promised}
		n.requestPositions(out)
	case e.Restart || n.Joining:
		n.connect(out)
	}
}

// connect asks the leader to start replicating to this server.
func (n *server) connect(out *engine.Out) {
	if n.promised.Leader != n.ID {
		out.Send(n.promised.Leader, Connect{})
	}
}

// learnEpoch connects to the leader of e if e is newer than any epoch seen so far.
func (n *server) learnEpoch(e Epoch, out *engine.Out) {
	if e.after(n.promised) {
		n.promise(e, out)
		n.connect(out)
	}
}

// truncate shortens the log to the given length.
func (n *server) truncate(records int, out *engine.Out) {
	if records < len(n.log) {
		out.Truncate(diskLog, records)
		n.log = slices.Clone(n.log[:records])
		n.applied = min(n.applied, records)
	}
}

func (n *server) add(out *engine.Out, records ...Record) {
	n.log = append(n.log, records...)
	for i := range records {
		out.Append(diskLog, records[i])
	}
}
