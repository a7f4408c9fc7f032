package raftsmall

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/replog"
)

// replicatedLog describes the engine to the stage and the answer that it shares with the other replicated logs.
func replicatedLog() *replog.Engine {
	return &replog.Engine{Words: replog.Raft(), Panel: panelLogs, Log: describeLog, Write: describeWrite,
		Heartbeat: heartbeatInterval}
}

func heartbeatInterval(params any) engine.Duration {
	if p := params.(Params); p.Timers {
		return p.Heartbeat
	}
	return 0
}

func describeLog(n engine.Node) *replog.Log {
	s, _ := n.(*server)
	if s == nil {
		return nil
	}
	config := s.newest()
	tally := func(some set) replog.Tally {
		return replog.Tally{Text: config.count(some), Need: config.need(), Majority: config.agree(some)}
	}
	log := s.shownLog()
	log.Votes, log.Vote, log.Deferred = tally(s.votes), s.Vote, s.deferred
	if s.status == candidate {
		log.Electorates = config.electorates(s.votes)
	}
	log.Count = func(in func(engine.NodeID) bool) replog.Tally {
		return tally(setOf(slices.DeleteFunc(config.all().ids(), func(id engine.NodeID) bool { return !in(id) })))
	}
	if s.status == leader {
		log.Match = func(id engine.NodeID) (int, bool) {
			if i := slices.IndexFunc(s.others, func(p progress) bool { return p.id == id }); i >= 0 {
				return s.others[i].match, true
			}
			return s.last(), id == s.ID
		}
	}
	return log
}

// electorates describes the votes that a candidate has received.
func (c Configuration) electorates(votes set) []replog.Electorate {
	describe := func(name string, voters set) replog.Electorate {
		return replog.Electorate{Name: name, Size: voters.size(), Granted: (voters & votes).ids()}
	}
	if c.joint() {
		return []replog.Electorate{describe("old", c.Old), describe("new", c.New)}
	}
	return []replog.Electorate{describe("", c.New)}
}

// shownLog describes the entries, for the stage and the panel.
func (s *server) shownLog() *replog.Log {
	return &replog.Log{Last: s.last(), Commit: s.commit, At: s.describeEntry}
}

func (s *server) describeEntry(index int) replog.Entry {
	e := s.log[index-1]
	entry := replog.Entry{Text: e.label(), Request: requestAt(index, e.Term), Epoch: e.Term, Committed: index <= s.commit}
	if e.Config.joint() {
		entry.Short = "old,new"
	}
	return entry
}

// requestAt names a proposal by its index and term, which no other entry has.
func requestAt(index, term int) string { return engine.Sprint("%.%", index, term) }

func describeWrite(command any) string {
	if p, ok := command.(Propose); ok {
		return Entry{Value: p.Value}.label()
	}
	return ""
}
