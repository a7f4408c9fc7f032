package raft

import (
	"slices"
	"strconv"

	lib "go.etcd.io/etcd/raft/v3"
	pb "go.etcd.io/etcd/raft/v3/raftpb"

	"quorumlab/protocols/engine"
)

// tick tells of time-outs; most ticks have none. ranOut: a wait may have ended.
func (a *account) tick(ranOut bool) {
	switch {
	case a.was.state == lib.StateLeader && a.is.state != lib.StateLeader:
		a.out.Note("% has not heard from a quorum for %, so it steps down as leader of term %.", a.ID, a.ticks(a.raft.electionTimeout()), a.was.term)
		a.out.Chapter("% steps down", a.ID)
	case a.was.state == lib.StateLeader && a.was.transferee != lib.None && a.is.transferee == lib.None:
		a.out.Note("% aborts the leadership transfer to % after an election timeout.", a.ID, serverID(a.was.transferee))
	case a.was.state != lib.StateLeader && ranOut && a.promotable():
		a.campaigns()
	case len(a.sent) > 0:
		a.out.Aside("% sends heartbeats as leader of term %.", a.ID, a.is.term)
	}
}

// campaigns tells why a server asks for votes.
func (a *account) campaigns() {
	d := a.waited()
	switch {
	case a.is.state == lib.StateLeader:
		a.out.Note("% is the only %, so its own vote is a majority. It becomes leader of term %.", a.ID, a.loneliness(), a.is.term)
		a.out.Chapter("% is elected", a.ID)
	case a.is.state == lib.StatePreCandidate && a.was.state == lib.StateFollower:
		a.out.Note("%'s election timeout expires%. It starts a pre-vote for term %.", a.ID, d, a.is.term+1)
	case a.is.state == lib.StatePreCandidate:
		a.out.NoteOne(!a.hosted, "%'s election timeout expires% without a pre-vote majority. It tries again.", a.ID, d) // others run for minutes
	case a.is.state == lib.StateCandidate && a.was.state == lib.StateCandidate:
		a.out.Note("%'s election timeout expires% without a majority in term %. It starts a new election in term %.", a.ID, d, a.was.term, a.is.term)
	case a.is.state == lib.StateCandidate:
		a.out.Note("%'s election timeout expires%. It becomes a candidate in term %.", a.ID, d, a.is.term)
	}
}

// loneliness is what a server is the only one of that is its own majority.
func (a *account) loneliness() string {
	switch {
	case len(a.raft.tracker().Progress) > 1:
		return "voter"
	case len(a.Of('n')) > 1:
		return "member"
	}
	return "server"
}

// waited is for how long, on its own clock, the server has heard nothing that made it wait anew, in whole milliseconds. A
// clock that was set since then does not know: there the ticks tell. Where a timer stands for all of them, nothing does.
func (a *account) waited() string {
	if a.Params.Timers == timersTimeouts {
		return ""
	}
	return " after " + a.since().Rounded().Readable()
}

func (a *account) since() engine.Duration {
	d := engine.Duration(a.now - a.heard)
	if counted := a.ticks(a.was.elapsed + 1); d < counted-2*a.Params.Tick || d > counted+2*a.Params.Tick {
		d = counted
	}
	return d / engine.Millisecond * engine.Millisecond
}

// told tells of a campaign by command.
func (a *account) told() {
	switch a.is.state {
	case lib.StateLeader:
		a.campaigns()
	case lib.StatePreCandidate:
		a.out.Note("% campaigns on command. It starts a pre-vote for term %.", a.ID, a.is.term+1)
	case lib.StateCandidate:
		a.out.Note("% campaigns on command. It becomes a candidate in term %.", a.ID, a.is.term)
	}
}

// asked tells what a server answers to a candidate.
func (a *account) asked(m *Message) {
	from := serverID(m.From)
	a.stepsDown(m.From)
	yes := a.answer(m.From, pb.MsgVoteResp, pb.MsgPreVoteResp)
	switch {
	case yes == nil && m.Term < a.was.term:
		a.out.Note("% ignores %'s vote request: term % is stale, and the current term is %.", a.ID, from, m.Term, a.was.term)
	case yes == nil && a.was.state == lib.StateLeader:
		a.out.Note("% ignores %'s vote request: it is leader of term % and confirmed its quorum within the election timeout.", a.ID, from, a.was.term)
	case yes == nil && a.Params.Timers == timersTimeouts:
		a.out.Note("% ignores %'s vote request: it follows %, and its election timeout has not expired.", a.ID, from, serverID(a.was.lead))
	case yes == nil:
		a.out.Note("% ignores %'s vote request: it heard from leader % only % ago, within the election timeout.",
			a.ID, from, serverID(a.was.lead), a.since())
	case yes.Reject:
		a.refuses(m)
	case m.Type == pb.MsgPreVote:
		a.out.Note("% gives % its term % pre-vote: %'s log is up to date.", a.ID, from, m.Term, from)
	case a.was.term == m.Term && a.was.vote == m.From:
		a.out.Note("% repeats its term % vote for %.", a.ID, m.Term, from)
	default:
		a.out.Note("% gives % its term % vote: %'s log is up to date.", a.ID, from, m.Term, from)
	}
}

// refuses tells why a vote is refused.
func (a *account) refuses(m *Message) {
	from := serverID(m.From)
	last := a.log.last()
	lastTerm := a.log.at(last).Term
	older := m.LogTerm < lastTerm || m.LogTerm == lastTerm && m.Index < last
	switch {
	case m.Term < a.was.term:
		a.out.Note("% rejects %'s vote request: term % is stale, and the current term is %.", a.ID, from, m.Term, a.was.term)
	case older:
		a.out.Note("% rejects %'s vote request: %'s log is not up to date and lacks %.", a.ID, from, from, a.lastLabel())
	case a.is.vote != lib.None && a.is.vote != m.From:
		a.out.Note("% rejects %'s vote request: it already voted for % in term %.", a.ID, from, serverID(a.is.vote), a.is.term)
	default:
		a.out.Note("% rejects %'s vote request: term % already has a leader, %.", a.ID, from, a.is.term, serverID(a.is.lead))
	}
}

// lastLabel is what the last entry holds, or only which it is where a snapshot has replaced it.
func (a *account) lastLabel() string {
	last := a.log.last()
	entry := "entry " + strconv.FormatUint(last, 10)
	if last == a.log.begin() {
		return entry
	}
	return entry + " (" + entryLabel(a.log.at(last)) + ")"
}

// voted tells what an answer to a campaign does.
func (a *account) voted(m *Message) {
	from := serverID(m.From)
	pre := m.Type == pb.MsgPreVoteResp
	campaigning := pre && a.was.state == lib.StatePreCandidate || !pre && a.was.state == lib.StateCandidate
	switch {
	case a.is.term > a.was.term && a.is.state == lib.StateFollower:
		a.enters(m.From)
	case !campaigning || m.Term < a.was.term:
		a.out.Aside("% ignores a late response from %.", a.ID, from)
	case a.is.state == lib.StateLeader:
		a.elected(m)
	case pre && a.is.state == lib.StateCandidate:
		a.out.Note("% wins the pre-vote with % votes. It becomes a candidate in term %.", a.ID, a.yes(m).String(), a.is.term)
	case a.is.state == lib.StateFollower:
		a.out.Note("% loses the term % election: a majority rejected it. It becomes a follower.", a.ID, m.Term)
	case m.Reject:
		yes, no := a.votes()
		a.out.Note("% is rejected by %. It has % votes, with % against.", a.ID, from, yes.String(), no)
	case pre:
		yes, _ := a.votes()
		a.out.Note("% gets %'s pre-vote and has % pre-votes. It needs %.", a.ID, from, yes.String(), yes.needs())
	default:
		yes, _ := a.votes()
		a.out.Note("% gets %'s vote and has % votes. It needs %.", a.ID, from, yes.String(), yes.needs())
	}
}

// elected tells by whose votes a server leads.
func (a *account) elected(m *Message) {
	voters := append(slices.Clone(a.was.yes), m.From)
	a.out.Note("% becomes leader of term % with % votes (%).", a.ID, a.is.term, a.yes(m).String(), names(voters))
	a.out.Chapter("% is elected", a.ID)
}

// yes are those who had said yes before, and the one who now has: what the library forgets when a campaign is over.
func (a *account) yes(m *Message) tally {
	return a.tally(func(id uint64) bool { return id == m.From || slices.Contains(a.was.yes, id) })
}

// handsOver tells of a leadership transfer that is asked for here.
func (a *account) handsOver(to uint64) {
	next := serverID(to)
	switch {
	case a.was.state != lib.StateLeader && a.was.lead != lib.None:
		a.out.Note("% forwards the request to make % leader to the current leader, %.", a.ID, next, serverID(a.was.lead))
	case a.answer(to, pb.MsgTimeoutNow) != nil:
		a.out.Note("% transfers leadership to %, whose log is up to date. It sends MsgTimeoutNow.", a.ID, next)
	case a.is.transferee == to && a.was.transferee == to:
		a.out.Note("% is already transferring leadership to %.", a.ID, next)
	case a.is.transferee == to:
		a.out.Note("% starts a leadership transfer to %. It stops accepting proposals and first sends the missing entries.", a.ID, next)
	case a.was.state == lib.StateLeader:
		a.out.Note("% ignores the request to transfer leadership to %: it is unnecessary or impossible.", a.ID, next)
	default:
		a.out.Note("% cannot forward the request to make % leader: no leader is known.", a.ID, next)
	}
}

// takesOver tells of a campaign that a leader has asked for.
func (a *account) takesOver(m *Message) {
	switch {
	case a.is.state == lib.StateCandidate && a.is.term > a.was.term:
		a.out.Note("% receives MsgTimeoutNow from % and immediately becomes a candidate in term %.", a.ID, serverID(m.From), a.is.term)
	case a.is.state == lib.StateLeader && a.was.state != lib.StateLeader:
		a.campaigns()
	default:
		a.out.Note("% ignores a late MsgTimeoutNow from %.", a.ID, serverID(m.From))
	}
}
