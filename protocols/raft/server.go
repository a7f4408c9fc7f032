package raft

import (
	"fmt"
	"slices"

	lib "go.etcd.io/etcd/raft/v3"
	pb "go.etcd.io/etcd/raft/v3/raftpb"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/replog"
	"quorumlab/protocols/kit/lease"
	"quorumlab/protocols/kit/lives"
)

// What lies on a server's disk.
const (
	diskHard     = "hard"     // a hardState: term, vote, commit
	diskLog      = "log"      // an Entry for each index after the snapshot's, or from 1
	diskSnapshot = "snapshot" // a pb.Snapshot, once there is one: what was applied of the entries before the log
	diskVoters   = "voters"   // who decided when the cluster was made
	diskLife     = "life"     // how many of the server's lives have made requests of their own
)

// hardState is what a server must never forget (Figure 2, "persistent state"); the library adds the commit index.
type hardState struct{ Term, Vote, Commit uint64 }

// A server is one member of the cluster: the library's node, the storage that it reads, and the store that it feeds.
type server struct {
	engine.Config[Params]
	rn   *lib.RawNode
	raft inner
	log  *storage

	store     store
	pending   []pending // requests that this server has put into a log and not yet seen applied, oldest first
	reads     []reading // reads that wait for a read index, or for entries up to it, oldest first; one of a client at most
	unchecked []request // writes applied with forget-sessions, for the audit
	hinted    []hinted  // by client
	campaigns uint64    // how often it has campaigned since it started
	retiring  bool      // it leads without a vote, and has begun to hand over
	life      uint64    // how many of its lives, this one included, have made requests of their own
	seq       uint64    // requests of its own in this life
	witnessed uint64    // while it starts: entries up to here were observed in an earlier life
	drawn     drawn
	armed     timing
	heard     engine.Time // when, on its own clock, it last began to wait for a leader; for sentences only
	ticked    engine.Time // when, on its own clock, the library last counted; for pictures only
	halted    string      // why it takes no part any more; "" while it does

	lease leasing

	hosted    bool     // it is a part of another engine's node
	confirmed []string // questions of that engine which are answered, and not yet taken

	codecs *codecs // made when first needed
}

// A pending request waits for its entry to be applied. Op is the operation of a proposal of the server's own.
type pending struct {
	Client       engine.NodeID
	Session, Seq uint64
	Op           engine.OpID
}

// raftID is a server as the library numbers it.
func raftID(id engine.NodeID) uint64 { return uint64(id.Index()) }

// serverID is a server that the library names; zero for none.
func serverID(id uint64) engine.NodeID {
	if id == lib.None {
		return 0
	}
	return engine.ID('n', int(id))
}

// Step is one input: one call of the library, and what it then wants done.
func (s *server) Step(in engine.Input, out *engine.Out) {
	if e, ok := in.Event.(engine.Start); ok {
		s.start(in, e, out)
		return
	}
	if s.halted != "" {
		s.refuse(in, out)
		return
	}
	if _, ok := in.Event.(tick); ok && s.waits() {
		s.wait(in.Now, out)
		return
	}
	before := s.stand()
	was := look{state: s.raft.state()}
	if out.Explains() {
		was = s.look()
		s.lookCloser(&was, in.From)
	}
	asked := true // the library has been
	switch e := in.Event.(type) {
	case tick:
		s.ticked = in.Now
		s.fire(byTick)
	case electionTimeout:
		s.fire(byElection)
	case heartbeatTimeout:
		s.fire(byHeartbeat)
	case snapshotTimeout:
		s.giveUpSnapshot(e.To, out)
	case *Message:
		if asked = s.receive(e, out); e.From == s.raft.lead() {
			s.hinted = nil
		}
	case ClientRequest:
		asked = s.request(in.From, e, out)
	case lease.Mine:
		asked = false
		s.endLease(e, out)
	case lease.Over:
		s.lease.others.End(e)
	case Propose:
		asked = s.propose(in.Op, e, out)
	case Enter:
		s.enter(e, out)
	case Confirm:
		asked = s.confirm(e)
	case Campaign:
		asked = s.campaign(in.Op, out)
	case Transfer:
		asked = s.transfer(in.Op, e.To, out)
	case AddVoter, AddLearner, Promote, RemoveMember, Reconfigure, LeaveJoint:
		asked = s.change(in.Op, e, out)
	}
	if asked {
		s.follow(in, &was, out)
	}
	if s.stays(before) {
		out.Stays()
	}
}

// follow lets what the library has decided happen: the rest of every step.
func (s *server) follow(in engine.Input, was *look, out *engine.Out) {
	waitsAnew := s.raft.electionElapsed() == 0
	s.settle(out)
	s.ready(in, was, out)
	if waitsAnew {
		s.heard = in.Now
	}
	if was.state != lib.StateLeader && s.leads() {
		out.Observe(Elected{s.raft.term()})
	}
	if was.state == lib.StateLeader && !s.leads() {
		s.retiring = false
		s.disown(out)
		s.giveUpReads(out)
	}
	s.keepLease(out)
}

// start makes the library's node anew, from what is on the disk.
func (s *server) start(in engine.Input, e engine.Start, out *engine.Out) {
	if errMoved != nil {
		panic(errMoved)
	}
	wiped := e.Disk.Empty()
	var hard hardState
	e.Disk.Get(diskHard, &hard)
	founders := s.voters(e, out)
	s.log = newStorage(pb.ConfState{Voters: founders})
	s.log.owner = s
	s.log.hard = pb.HardState(hard)
	if torn := s.read(e.Disk); torn > 0 {
		out.DropFirst(diskLog, torn)
	}
	e.Disk.Get(diskLife, &s.life)
	if wiped {
		s.life = lives.Next(e, s.life) - 1
	}
	s.witnessed = hard.Commit
	if hard.Commit > s.log.last() {
		s.halt(fmt.Sprintf("its disk says that entry %d is committed, but its log ends at %d", hard.Commit, s.log.last()), out)
		return
	}
	s.open(0)
	if e.Restart {
		s.assumeLeasesGranted(out)
	}
	if s.due() == byTick { // the first one comes at any moment of a tick, so that servers don't tick in step
		s.armed = byTick
		out.SetTimerIn(tick{}, engine.Between(s.Params.Tick, 2*s.Params.Tick-1))
	}
	was := s.look()
	s.follow(in, &was, out)
	s.witnessed = 0 // what was committed then is applied now
	if out.Explains() {
		if now := s.members(); now != decide(founders) {
			out.Note("In %'s configuration, %.", s.ID, now)
		}
	}
}

// read loads the snapshot and the log. It returns how many entries the snapshot covers: those are on the disk only when a crash has torn
// the batch that drops them.
func (s *server) read(disk *engine.Disk) (torn int) {
	var snap pb.Snapshot
	if disk.Get(diskSnapshot, &snap) {
		s.adopt(&snap)
	}
	records := engine.Records[Entry](disk, diskLog)
	for i := range records {
		if records[i].Index <= s.log.begin() {
			torn++
			continue
		}
		s.log.append([]pb.Entry{pb.Entry(records[i])})
	}
	return torn
}

// open makes the library's node of what is in the log; the store has what was applied of it.
func (s *server) open(applied uint64) {
	election, heartbeat := s.Params.timeouts()
	rn, err := lib.NewRawNode(&lib.Config{
		ID: raftID(s.ID), Storage: s.log, Applied: applied, Logger: Quiet{},
		ElectionTick: election, HeartbeatTick: heartbeat,
		MaxSizePerMsg: uint64(s.Params.MessageBytes), MaxCommittedSizePerReady: 1 << 20, MaxInflightMsgs: s.Params.Inflight,
		PreVote: s.Params.PreVote, CheckQuorum: s.checksQuorum(), ReadOnlyOption: s.readOption(),
	})
	if err != nil {
		panic(err)
	}
	s.rn, s.raft, s.drawn = rn, innerOf(rn), drawn{}
	s.lease.timed = s.Params.LeaseReads && s.Params.Lease == leaseThesis
}

// voters are who decided when the cluster was made. It is settled when a server first starts, and read from the disk ever
// after: the nodes there are at a restart may be others. A server that was added to a running cluster knows nobody.
func (s *server) voters(e engine.Start, out *engine.Out) []uint64 {
	var ids []uint64
	if e.Disk.Get(diskVoters, &ids) {
		return ids
	}
	if !s.Joining {
		for _, m := range s.Founders('n') {
			ids = append(ids, raftID(m))
		}
	}
	out.Persist(diskVoters, &ids)
	return ids
}

// settle makes of the library's count of time what is the same in each run, and keeps time by it.
func (s *server) settle(out *engine.Out) {
	s.keepTime(out)
	if s.Params.Timers == timersTimeouts {
		s.forget()
	} else {
		s.pin()
	}
}

// receive gives the library a message of another server, unless it would end the process by that.
func (s *server) receive(m *Message, out *engine.Out) (asked bool) {
	if m.Type == pb.MsgHeartbeat && m.Commit > s.log.last() && m.Term >= s.raft.term() {
		replog.Halted(out)
		s.halt(fmt.Sprintf("it had acknowledged %s, but its log now has %d, so its disk has lost data", say.Count(m.Commit, "entry", "entries"), s.log.last()), out)
		return false
	}
	if m.Type == pb.MsgReadIndex && s.leads() && !s.isVoter() {
		out.Note("% drops %'s ReadIndex request: it is no longer a voter. The client will retry.", s.ID, serverID(m.From))
		return false
	}
	if m.Type == pb.MsgProp { // a leader writes terms and indexes into a proposal that was forwarded to it
		own := *m
		own.Entries = slices.Clone(m.Entries)
		m = &own
	}
	if m.Type == pb.MsgReadIndex && s.lease.mine.Holds() {
		s.indexByLease(m, out)
		return false
	}
	if s.withholdsVote(m, out) {
		return false
	}
	awaits := m.Type == pb.MsgAppResp && s.awaitsSnapshot(m.From)
	switch err := s.rn.Step(pb.Message(*m)); err {
	case nil:
		s.grantLease(m, out)
		if awaits && !s.awaitsSnapshot(m.From) {
			out.CancelTimer(snapshotTimeout{serverID(m.From)})
		}
	case lib.ErrStepPeerNotFound:
		out.Aside("% ignores % from %, which is no longer a member.", s.ID, m.Kind(), serverID(m.From))
	default:
		out.Note("% cannot process % from %: %.", s.ID, m.Kind(), serverID(m.From), err.Error())
	}
	return true
}

// halt ends a server's part in the cluster, as the library would end the process.
func (s *server) halt(why string, out *engine.Out) {
	s.halted = why
	s.disarm(out)
	out.Note("% halts: %.", s.ID, why)
}

// Ended tells that the server has halted.
func (s *server) Ended() bool { return s.halted != "" }

// refuse answers commands to a server that has halted.
func (s *server) refuse(in engine.Input, out *engine.Out) {
	switch in.Event.(type) {
	case Propose, Campaign, Transfer, AddVoter, AddLearner, Promote, RemoveMember, Reconfigure, LeaveJoint:
		s.decline(in.Op, "it has halted: "+s.halted, out)
	}
}
