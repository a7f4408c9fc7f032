package replog

import (
	"slices"

	"quorumlab/protocols/engine"
)

// explainHarm has words for a committed entry that no log has, or that a later leader lacks or could lack, and for two leaders of one
// epoch.
func (s *situation) explainHarm() {
	if len(s.leaders) > 0 {
		s.explainUnsafeLeader()
	}
	if s.Title == "" && len(s.servers) > 0 {
		s.explainLastCopy()
	}
}

// explainLastCopy explains an acknowledged write that is in no server's log.
func (s *situation) explainLastCopy() {
	var op engine.Op
	for _, h := range s.Lost {
		if h.Op > op.ID && len(s.keepers(h.Op)) == 0 {
			op = s.History.Op(h.Op)
		}
	}
	text, returned := s.Write(op.In), s.Past.Returned(op.ID)
	if !returned.Happened() {
		return
	}
	s.Conclude(engine.Broken, "Copies lost", "% was acknowledged, but no server has it any more", text).
		Citing(claimAcknowledged(op.ID, returned))
	s.Explain("An entry is safe only as long as the servers that stored it keep it on disk.")
	s.Because(returned, "", "% is acknowledged", text).Citing(claimAcknowledged(op.ID, returned))
	s.becauseNow(logOf(s.servers[0].ID), "No log has % any more", text)
}

func (s *situation) explainUnsafeLeader() {
	newest := s.leaders[len(s.leaders)-1]
	if n := len(s.leaders); n > 1 && s.leaders[n-2].Epoch == newest.Epoch {
		s.Conclude(engine.Broken, "Split brain", "% and % both lead % %", s.leaders[n-2].ID, newest.ID, s.Epoch, newest.Epoch)
		other := s.leaders[n-2]
		if other.count(s.IDs) != newest.count(s.IDs) && s.hasMajority(other) && s.hasMajority(newest) {
			s.Explain("Each has a majority of a different configuration: % has %, and % has %.", other.ID,
				other.count(s.supporters(other)).Text, newest.ID, newest.count(s.supporters(newest)).Text)
		}
		for _, l := range s.leaders[n-2:] {
			s.Because(s.electionOf(l), "", "% wins % %", l.ID, s.Epoch, l.Epoch)
		}
		return
	}
	elected := s.electionOf(newest)
	commit := s.Past.Remembered(topicCommit).Before(elected).Last(func(m engine.Moment) bool {
		return int(m.N) > newest.Snapshot && newest.entry(int(m.N)).Text != m.Text
	})
	if !commit.Happened() {
		s.explainUnsafeCommit(newest)
		return
	}
	s.Conclude(engine.Broken, "Entry lost", "% leads % % without %, which was %", newest.ID, s.Epoch, newest.Epoch, commit.Text, s.Committed).
		Citing(claimCommit(commit))
	s.Because(commit, logOf(commit.Node), "% marks % as % % %", commit.Node, commit.Text, s.Committed, s.At, commit.N).
		Citing(claimCommit(commit))
	s.Because(elected, "", "% wins % %", newest.ID, s.Epoch, newest.Epoch)
	s.Because(elected, logOf(newest.ID), "%'s log does not have % % %", newest.ID, commit.Text, s.At, commit.N)
}

// explainUnsafeCommit explains a write that counts as lost although the leader still has it, because a more up-to-date log does not.
func (s *situation) explainUnsafeCommit(leader *server) {
	commit := s.Past.Remembered(topicCommit).Last(func(m engine.Moment) bool {
		return m.Node == leader.ID && lost(&s.Snapshot, leader.entry(int(m.N)))
	})
	index, own := int(commit.N), leader.entry(leader.Last).Epoch
	op := opOf(s.Past, leader.entry(index))
	i := slices.IndexFunc(s.servers, func(x *server) bool { return x.entry(x.Last).Epoch > own && s.indexOf(x, op) == 0 })
	if !commit.Happened() || i < 0 || s.Reproposes {
		return
	}
	rival := s.servers[i]
	term := rival.entry(rival.Last).Epoch
	s.Conclude(engine.Broken, "Unsafe commit", "% acknowledged %, but % can still overwrite it", leader.ID, commit.Text, rival.ID).
		Citing(claimAcknowledged(op, s.Past.Present()))
	s.Explain("% servers have %, but it counts as lost: %'s log lacks it and is more up to date, so % can be elected.",
		leader.count(s.holders(leader, index)).Text, commit.Text, rival.ID, rival.ID)
	s.Because(s.electionOf(rival), logOf(rival.ID), "% wins term %, and its log does not have %", rival.ID, term, commit.Text)
	s.Because(s.electionOf(leader), "", "% wins term %", leader.ID, leader.Epoch)
	s.Because(commit, logOf(leader.ID), "% commits % by counting replicas, although it is from term %", leader.ID, commit.Text,
		leader.entry(index).Epoch).Citing(claimCommit(commit))
}
