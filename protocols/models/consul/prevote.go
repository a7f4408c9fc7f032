package consul

import (
	"slices"

	"quorumlab/protocols/engine"
	raftsmall "quorumlab/protocols/models/raft-small"
)

type (
	// requestPreVote asks whether the sender could win an election in Term. It changes no server's term.
	requestPreVote struct{ Term, LastLogIndex, LastLogTerm int }
	preVoteReply   struct {
		Term    int
		Granted bool
	}
	// preVote is the timer that starts a round of pre-votes.
	preVote struct{}
)

func (requestPreVote) Kind() string { return "RequestPreVote" }
func (preVoteReply) Kind() string   { return "PreVoteReply" }

// Intent distinguishes a granted pre-vote from a rejected one.
func (m preVoteReply) Intent() engine.Intent {
	if m.Granted {
		return engine.Yes
	}
	return engine.No
}

// A candidacy is what hashicorp/raft does between a missed heartbeat and an election.
type candidacy struct {
	lastContact engine.Time     // with a leader
	overdue     bool            // the preVote timer is running
	preVotes    []engine.NodeID // granted in this round; nil outside a round
}

// electionTimeout handles Raft's timer, which fires one to two heartbeat timeouts after the last contact.
//
// hashicorp/raft doesn't restart its timer on contact. It checks every one to two timeouts whether the last contact is more than one
// timeout old. So two times in three it notices as Raft's timer does, and otherwise during the third timeout, more often early in it.
func (n *server) electionTimeout(now engine.Time, out *engine.Out) {
	switch {
	case n.raft.Term == 0 || len(n.Peers()) == 0: // there is no leader to protect
		n.campaign(out)
	case n.leader() != 0 && out.Choose(3) == 0:
		third := engine.Between(0, n.timeout)
		n.overdue = true
		out.SetTimer(preVote{}, max(0, 2*n.timeout-engine.Duration(now-n.lastContact))+min(out.Draw(third), out.Draw(third)))
	default:
		n.askPreVotes(out)
	}
}

// askPreVotes forgets the leader and starts a round, which is repeated until it succeeds or a leader is heard.
func (n *server) askPreVotes(out *engine.Out) {
	out.NoteOne(n.preVotes == nil, "% has no contact with a leader. It requests pre-votes for term %.", n.ID, n.raft.Term+1)
	n.follows, n.overdue, n.preVotes = 0, true, []engine.NodeID{n.ID}
	index, term := n.raft.LastLog()
	out.Broadcast(n.Peers(), requestPreVote{n.raft.Term + 1, index, term})
	out.SetTimerIn(preVote{}, engine.Between(n.timeout, 2*n.timeout))
}

// answerPreVote grants a pre-vote if this server has no other leader and the candidate's log is up to date.
func (n *server) answerPreVote(from engine.NodeID, m requestPreVote, out *engine.Out) {
	if leader := n.leader(); leader != 0 && leader != from {
		out.Note("% rejects %'s pre-vote: its leader is still %.", n.ID, from, leader)
		out.Send(from, preVoteReply{Term: m.Term})
		return
	}
	index, term := n.raft.LastLog()
	upToDate := m.LastLogTerm > term || m.LastLogTerm == term && m.LastLogIndex >= index
	if upToDate {
		out.Aside("% grants % a pre-vote for term %.", n.ID, from, m.Term)
	} else {
		out.Note("% rejects %'s pre-vote: its own log is more up to date.", n.ID, from)
	}
	out.Send(from, preVoteReply{m.Term, upToDate})
}

// countPreVote starts the election once a majority has granted a pre-vote.
func (n *server) countPreVote(from engine.NodeID, m preVoteReply, out *engine.Out) {
	if n.preVotes == nil || !m.Granted || m.Term != n.raft.Term+1 || slices.Contains(n.preVotes, from) {
		out.Aside("%'s response adds no pre-vote for %.", from, n.ID)
		return
	}
	if n.preVotes = append(n.preVotes, from); 2*len(n.preVotes) > len(n.Of('n')) {
		n.campaign(out)
	}
}

func (n *server) campaign(out *engine.Out) {
	n.endPreVote(out)
	out.In(raftScope, n.raft, engine.Input{Event: raftsmall.ElectionTimeout{}})
}

func (n *server) endPreVote(out *engine.Out) {
	if n.overdue {
		n.overdue, n.preVotes = false, nil
		out.CancelTimer(preVote{})
	}
}
