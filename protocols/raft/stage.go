package raft

import (
	"strings"

	pb "go.etcd.io/etcd/raft/v3/raftpb"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/replog"
)

// replicatedLog describes the engine to the stage and the answer that it shares with the other replicated logs.
func replicatedLog() *replog.Engine {
	return &replog.Engine{Words: replog.Raft(), Panel: panelLogs, Log: describeLog, Write: describeWrite, Client: describeClient,
		Heartbeat: heartbeatInterval, PreVote: "pre-vote=true", CheckQuorum: "check-quorum=true"}
}

func heartbeatInterval(params any) engine.Duration {
	p := params.(Params)
	if p.Timers == timersNone {
		return 0
	}
	_, ticks := p.timeouts()
	return engine.Duration(ticks) * p.Tick
}

// id names a request in every log.
func (r request) id() string { return engine.Sprint("%.%.%", r.Client, r.Session, r.Seq) }

// remember records that an operation is sent as this request.
func (r request) remember(op engine.OpID, out *engine.Out) {
	if out.Explains() {
		replog.Requested(out, op, r.id())
	}
}

func describeLog(n engine.Node) *replog.Log {
	s, _ := n.(*server)
	if s == nil || s.rn == nil {
		return nil
	}
	log := s.shownLog()
	log.Count = func(in func(engine.NodeID) bool) replog.Tally {
		return s.tally(func(id uint64) bool { return in(serverID(id)) }).describe()
	}
	if campaigns(s.raft.state()) {
		yes, _ := s.votes()
		log.Votes, log.Electorates = yes.describe(), s.electorates()
	}
	if vote := s.raft.vote(); vote != 0 {
		log.Vote = serverID(vote)
	}
	if s.leads() {
		log.Match = func(id engine.NodeID) (int, bool) {
			if p := s.raft.tracker().Progress[raftID(id)]; p != nil {
				return int(p.Match), true
			}
			return 0, false
		}
	}
	return log
}

// electorates describes the votes that a candidate has received.
func (s *server) electorates() []replog.Electorate {
	t := s.raft.tracker()
	describe := func(name string, voters []uint64) replog.Electorate {
		e := replog.Electorate{Name: name, Size: len(voters)}
		for _, id := range voters {
			if t.Votes[id] {
				e.Granted = append(e.Granted, serverID(id))
			}
		}
		return e
	}
	incoming, outgoing := t.Voters[0].Slice(), t.Voters[1].Slice()
	if len(outgoing) == 0 {
		return []replog.Electorate{describe("", incoming)}
	}
	return []replog.Electorate{describe("old", outgoing), describe("new", incoming)}
}

// shownLog describes the entries, for the stage and the panel.
func (s *server) shownLog() *replog.Log {
	return &replog.Log{Snapshot: int(s.log.begin()), Last: int(s.log.last()), Commit: int(s.raft.committed()), At: s.describeEntry}
}

// describe returns no majority for a server that knows no voters.
func (t tally) describe() replog.Tally {
	if len(t) == 0 {
		return replog.Tally{}
	}
	return replog.Tally{Text: t.String(), Need: t.needs(), Majority: t.majority()}
}

func (s *server) describeEntry(index int) replog.Entry {
	e := s.log.at(uint64(index))
	entry := replog.Entry{Text: entryLabel(e), Epoch: int(e.Term), Committed: e.Index <= s.raft.committed()}
	if e.Type != pb.EntryNormal {
		entry.Short = shortChange(entry.Text)
	} else if q, ok := requestOf(e); ok {
		entry.Request = q.id()
	}
	return entry
}

// shortChange abbreviates the label of a configuration change: "+n4", "−n2", "(n4)" for a learner, or "joint".
func shortChange(label string) string {
	words := strings.Fields(label)
	switch last := words[len(words)-1]; {
	case len(words) == 2 && words[0] == "remove":
		return "−" + last
	case len(words) == 3 && words[1] == "voter":
		return "+" + last
	case len(words) == 3 && words[1] == "learner":
		return "(+" + last + ")"
	case words[0] == "leave":
		return "leave"
	}
	return "joint"
}

func describeWrite(command any) string {
	if o, ok := opOf(command); ok && o.Verb != verbGet {
		return o.label()
	}
	return ""
}

func describeClient(n engine.Node) (d replog.Client) {
	c, _ := n.(*client)
	if c == nil {
		return d
	}
	if d.Server = c.asked; c.open {
		d.Request = c.op.label()
	}
	if c.gets > 0 {
		d.Read = quoteValue(c.got)
	}
	return d
}

// remember records what a step has committed or discarded. It runs before the step's entries are written.
func (a *account) remember() {
	if a.hosted {
		return
	}
	if len(a.wrote) > 0 && a.wrote[0].Index <= a.was.last {
		replog.Discarded(a.out, a.ID, int(a.wrote[0].Index), int(a.was.last), a.describeEntry)
	}
	if commit := a.is.commit; a.leads() && commit > a.was.commit {
		if commit <= a.log.last() {
			replog.Committed(a.out, int(commit), entryLabel(a.log.at(commit)))
		} else if n := len(a.wrote); n > 0 { // a single voter commits an entry in the step that appends it
			replog.Committed(a.out, int(commit), entryLabel(&a.wrote[n-1]))
		}
	}
}
