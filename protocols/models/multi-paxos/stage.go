package multipaxos

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/replog"
)

// replicatedLog describes the engine to the stage and the answer that it shares with the other replicated logs.
func replicatedLog() *replog.Engine {
	return &replog.Engine{Words: replog.Paxos(), Panel: panelSlots, Log: describeLog, Write: describeWrite,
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
	count := func(in func(engine.NodeID) bool) replog.Tally {
		var some set
		for i := 1; i <= s.members; i++ {
			if id := engine.ID('n', i); in(id) {
				some = some.with(id)
			}
		}
		return replog.Tally{Text: engine.Sprint("% of %", some.size(), s.members), Need: strconv.Itoa(s.members/2 + 1), Majority: s.majority(some)}
	}
	log := s.shownLog()
	log.Count, log.Votes = count, count(s.promises.has)
	if s.ballot > 0 && s.members > 0 {
		log.Vote = engine.ID('n', (s.ballot-1)%s.members+1) // the ballot's owner: see nextBallot
	}
	if s.status == preparing {
		log.Electorates = []replog.Electorate{s.electorate()}
	}
	return log
}

// electorate describes the promises that a proposer has received.
func (s *server) electorate() replog.Electorate {
	e := replog.Electorate{Size: s.members}
	for i := 1; i <= s.members; i++ {
		if id := engine.ID('n', i); s.promises.has(id) {
			e.Granted = append(e.Granted, id)
		}
	}
	return e
}

// shownLog describes the entries, for the stage and the panel.
func (s *server) shownLog() *replog.Log {
	return &replog.Log{Last: s.last(), Commit: s.known, At: s.describeSlot}
}

func (s *server) describeSlot(number int) replog.Entry {
	x := s.log[number-1]
	if x.ballot == 0 && !x.chosen {
		return replog.Entry{}
	}
	return replog.Entry{Text: label(x.value), Request: requestIn(number, x.value), Epoch: x.ballot, Committed: x.chosen}
}

// requestIn names a proposal, in one word. It stays in its slot, and the protocol tells it from others for that slot only by its value.
func requestIn(slot int, value string) string {
	if value == "" {
		return ""
	}
	return strconv.Itoa(slot) + "." + strings.ReplaceAll(strconv.QuoteToASCII(value), " ", `\x20`)
}

func describeWrite(command any) string {
	if p, ok := command.(Propose); ok {
		return label(p.Value)
	}
	return ""
}

// rememberOverwrite records that a slot's value is about to be replaced, if the new one differs.
func (s *server) rememberOverwrite(number int, value string, out *engine.Out) {
	if s.log[number-1].value != value {
		replog.Discarded(out, s.ID, number, number, s.describeSlot)
	}
}
