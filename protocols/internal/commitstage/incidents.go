package commitstage

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
	"quorumlab/protocols/kit/bank"
)

// Load is the sandboxes' accounts and client, whose payments go back and forth.
const Load = "disk n2 accounts=alice:100\ndisk n3 accounts=bob:100\ndisk n4 accounts=carol:100\n" +
	"load c1 transfer from=n2.alice to=n3.bob,n4.carol amount=10 reverse-every=2 think=1s\n"

// AfterVotes holds when every participant of a transaction has voted yes, and the coordinator has received none of the votes.
func AfterVotes(s *engine.Snapshot) bool { return inPhase(s, true) }

// AfterSecondRound holds when the coordinator has all the votes and has sent Commit or PreCommit, which no participant has received.
func AfterSecondRound(s *engine.Snapshot) bool { return inPhase(s, false) }

// inPhase also holds while another fault may keep the phase from coming. The votes do come while only some participants are stopped.
func inPhase(s *engine.Snapshot, voting bool) bool {
	c, up := engine.Find[Coordinator](s.Running, bank.CoordinatorID())
	stopped := s.Select(func(m engine.Member) bool { return m.Down || m.Paused })
	running := only(s.OfRole("participant"), func(id engine.NodeID) bool { return !slices.Contains(stopped, id) })
	onlyParticipants := len(running) > 0 && len(only(stopped, bank.IsParticipant)) == len(stopped)
	if !up || s.Impaired || len(stopped) > 0 && !(voting && onlyParticipants) {
		return true
	}
	return slices.ContainsFunc(c.Progress().Open, func(o Open) bool {
		involved := only(bank.Participants(nil, o.Moves), func(id engine.NodeID) bool { return slices.Contains(running, id) })
		return o.Voting == voting && !slices.ContainsFunc(involved, func(id engine.NodeID) bool {
			p, ok := engine.Find[bank.Participant](s.Running, id)
			if !ok {
				return true
			}
			i := p.Kept().DoubtOf(o.ID)
			return i < 0 || p.Kept().Doubts[i].Ready || !slices.Contains(o.Missing, id)
		})
	})
}

// At ties an incident to a phase, and gives it a headline.
func At(phase func(*engine.Snapshot) bool, question string, i engine.Incident, compare ...engine.Comparison) engine.Incident {
	i.When, i.Question, i.Compare = phase, question, compare
	return i
}

// CrashAndPartition crashes the coordinator, and lets its last messages reach only the first participant, which is cut off from the rest.
func CrashAndPartition() engine.Incident {
	return engine.Incident{Title: "Crash and partition", Chapter: "% crashes, and the network partitions", Icon: "cut", Lines: func(s *engine.Snapshot) []string {
		lines, ids := incident.First(incident.Role("coordinator"), "crash %")(s), s.OfRole("participant")
		if lines == nil || s.Impaired || len(ids) < 2 {
			return nil
		}
		partition := engine.Sprint("partition % % |", bank.CoordinatorID(), ids[0])
		for _, id := range ids[1:] {
			partition += " " + id.String()
		}
		return append(lines, partition)
	}}
}
