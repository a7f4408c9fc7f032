package paxos

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// This file rebuilds the history of a run's ballots, for the stage and the answer. No server has this view.

// memoTopic is the topic under which servers remember their steps. A memo's N is a ballot, and its text is a kind and a value.
const memoTopic = "ballot"

// memoStarted is the topic under which a server remembers that it starts.
const memoStarted = "started"

// The kinds of memos.
const (
	memoPrepared  = "prepared" // the value is the proposer's own
	memoPromised  = "promised" // a proposer counts a promise
	memoProposed  = "proposed"
	memoAccepted  = "accepted"
	memoRejected  = "rejected" // an Accept
	memoPreempted = "preempted"
	memoTimedOut  = "timeout"
	memoLearned   = "learned"
	memoRecovered = "recovered" // the ballot is the accepted one on the server's disk

	// Only a person's decision leads to these.
	memoDeclined = "declined" // an acceptor rejects a ballot that it was free to promise or accept
	memoWaited   = "waited"   // a proposer waits although it has a quorum
	memoBreach   = "breach"   // a server breaks a safety rule; the value says how, as a sentence
)

func remember(out *engine.Out, kind string, ballot int, value string) {
	if out.Explains() {
		out.Remember(memoTopic, kind+" "+value, int64(ballot))
	}
}

func rememberPromise(out *engine.Out, from engine.NodeID, m Promise) {
	if out.Explains() {
		remember(out, memoPromised, m.Ballot, from.String()+" "+strconv.Itoa(m.Voted)+" "+m.Value)
	}
}

func rememberBreach(out *engine.Out, ballot int, format string, args ...any) {
	remember(out, memoBreach, ballot, engine.Sprint(format, args...))
}

// A report is a promise that a proposer has counted.
type report struct {
	from  engine.NodeID
	voted int
	value string
}

// A ballot is one proposer's attempt. Its moments have not happened until it gets that far.
type ballot struct {
	number        int
	proposer      engine.NodeID
	wanted, value string
	reports       []report
	accepted      engine.Moments // one for each acceptor
	rejected      set
	// original is the attempt that got the value chosen, if a server that had lost its disk has used the number again since.
	original *ballot

	prepared, proposed, preempted, timedOut, declined, waited engine.Moment
}

// hindered reports whether a person's decision held the ballot up.
func (b *ballot) hindered() bool { return b.declined.Happened() || b.waited.Happened() }

// outranked reports whether the ballot failed only because acceptors had promised a higher one.
func (b *ballot) outranked() bool {
	return (b.preempted.Happened() || b.rejected != 0) && !b.timedOut.Happened() && !b.hindered()
}

// highest returns the report of the highest ballot, whose voted is 0 if no promise had a value.
func (b *ballot) highest() (top report) {
	for _, r := range b.reports {
		if r.voted > top.voted {
			top = r
		}
	}
	return top
}

// adopted reports whether the proposer took its value from a promise.
func (b *ballot) adopted() bool { return b.highest().voted > 0 && b.highest().value == b.value }

func (b *ballot) acceptedBy(id engine.NodeID) bool {
	return slices.ContainsFunc(b.accepted, func(m engine.Moment) bool { return m.Node == id })
}

// A history is all ballots of a run so far.
type history struct {
	*engine.Snapshot
	params    Params
	acceptors int
	ballots   []*ballot // by number
	// started has the start of each ballot, in order, and preemptions counts those that were preempted. They include reused numbers.
	started     engine.Moments
	preemptions int

	learned  engine.Moments
	votes    engine.Moments // all acceptances, in order
	breaches engine.Moments // decisions that broke a safety rule
	// chosen has the ballots that a majority has accepted, in the order in which it did. Later acceptances can't take one back.
	chosen []*ballot
	// masked says that the state of crashed servers is hidden from the reader.
	masked bool
}

func historyOf(s *engine.Snapshot) *history {
	h := &history{Snapshot: s, params: s.Params.(Params)}
	for _, n := range engine.Each[*server](&s.Global) {
		h.acceptors = max(h.acceptors, n.acceptors)
	}
	if h.acceptors == 0 {
		h.acceptors = len(s.Members)
	}
	for _, m := range s.Past.Remembered(memoTopic) {
		h.add(m)
	}
	for id, n := range engine.Each[*server](&s.Global) {
		if s.Member(id).Down && !h.lostDisk(id).Happened() {
			h.dropUnsynced(id, n.Voted)
		}
	}
	for _, b := range h.ballots {
		if len(b.accepted) >= h.majority() {
			h.chosen = append(h.chosen, b)
		}
	}
	order.Func(h.chosen, func(a, b *ballot) int { return cmp.Compare(h.chosenAt(a).Event, h.chosenAt(b).Event) })
	h.masked = h.params.HideCrashed && len(h.knowing()) == 0 && len(s.Violations) == 0
	return h
}

func (h *history) add(m engine.Moment) {
	kind, value, _ := strings.Cut(m.Text, " ")
	switch kind {
	case memoLearned:
		m.Text = value
		h.learned = append(h.learned, m)
		return
	case memoBreach:
		m.Text = value
		h.breaches = append(h.breaches, m)
		return
	case memoRecovered:
		h.dropUnsynced(m.Node, int(m.N))
		return
	}
	i, known := slices.BinarySearchFunc(h.ballots, int(m.N), func(b *ballot, n int) int { return b.number - n })
	if !known {
		h.ballots = slices.Insert(h.ballots, i, &ballot{number: int(m.N)})
	}
	switch b := h.ballots[i]; kind {
	case memoPrepared: // a server that has lost its disk may reuse a ballot
		h.started = append(h.started, m)
		if b.original == nil && len(b.accepted) >= h.majority() {
			b.original = new(*b)
		}
		*b = ballot{number: b.number, proposer: m.Node, wanted: value, prepared: m, value: b.value, accepted: b.accepted, original: b.original}
	case memoPromised:
		name, value, _ := strings.Cut(value, " ")
		number, value, _ := strings.Cut(value, " ")
		from, _ := engine.ParseID(name)
		voted, _ := strconv.Atoi(number)
		if !slices.ContainsFunc(b.reports, func(r report) bool { return r.from == from }) {
			b.reports = append(b.reports, report{from, voted, value})
		}
	case memoProposed:
		if b.proposed = m; value != b.value && len(b.accepted) < h.majority() {
			b.value, b.accepted = value, nil
		}
	case memoAccepted:
		h.votes = append(h.votes, m)
		if value == b.value && !b.acceptedBy(m.Node) {
			b.accepted = append(b.accepted, m)
		}
	case memoRejected:
		b.rejected = b.rejected.with(m.Node)
	case memoPreempted:
		b.preempted = m
		h.preemptions++
	case memoTimedOut:
		b.timedOut = m
	case memoDeclined:
		b.declined = m
	case memoWaited:
		b.waited = m
	}
}

// dropUnsynced forgets the acceptances that a crash kept from reaching a server's disk, which has the one for a ballot. The server had
// told no other server of them.
func (h *history) dropUnsynced(id engine.NodeID, voted int) {
	synced := h.votes.Last(func(m engine.Moment) bool { return m.Node == id && m.N == int64(voted) })
	since := max(synced.Event, h.lostDisk(id).Event)
	for _, b := range h.ballots {
		b.accepted = slices.DeleteFunc(b.accepted, func(m engine.Moment) bool { return m.Node == id && m.Event > since })
	}
}

// lostDisk returns the last loss of a server's disk.
func (h *history) lostDisk(id engine.NodeID) engine.Moment {
	return h.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == "lose" && m.Node == id })
}

func (h *history) majority() int { return majority(h.acceptors) }

// chosenAt returns the acceptance that completed a chosen ballot's majority.
func (h *history) chosenAt(b *ballot) engine.Moment { return b.accepted[h.majority()-1] }

// last returns the highest ballot that matches, or nil.
func (h *history) last(match func(*ballot) bool) *ballot {
	for _, b := range slices.Backward(h.ballots) {
		if match(b) {
			return b
		}
	}
	return nil
}

// lastOf returns a proposer's latest ballot, or nil.
func (h *history) lastOf(id engine.NodeID) *ballot {
	return h.last(func(b *ballot) bool { return b.proposer == id })
}

// knowing returns the running servers that have learned a value.
func (h *history) knowing() (ids []engine.NodeID) {
	for id, n := range engine.Each[*server](h.Running) {
		if n.chosen != "" {
			ids = append(ids, id)
		}
	}
	return ids
}

// hidden reports whether the reader may not see a server's state.
func (h *history) hidden(id engine.NodeID) bool { return h.masked && h.Member(id).Down }

// A proposal is a server's latest Propose command.
type proposal struct {
	by     engine.NodeID
	wanted string
	op     engine.OpID
	first  engine.OpID // the server's earliest command with the same value
}

// proposals returns one for each acceptor that has been asked to propose, in the order of their IDs.
func (h *history) proposals() (all []proposal) {
	for op := range h.Recent(h.History.Count()) {
		p, ok := op.In.(Propose)
		switch i := slices.IndexFunc(all, func(p proposal) bool { return p.by == op.Client }); {
		case !ok || op.Refused() || p.Value == "" || op.Client.Index() > h.acceptors || h.Member(op.Client).ID == 0:
		case i < 0:
			all = append(all, proposal{op.Client, engine.Plain(p.Value), op.ID, op.ID})
		case all[i].wanted == engine.Plain(p.Value):
			all[i].first = op.ID
		}
	}
	order.Func(all, func(a, b proposal) int { return a.by.Index() - b.by.Index() })
	return all
}

func proposerEnd(id engine.NodeID) engine.End { return engine.At(id).Part("proposer") }

// active returns the running servers that have a proposal in progress.
func (h *history) active() (ids []engine.NodeID) {
	for id, n := range engine.Each[*server](h.Running) {
		if len(n.ops) > 0 && h.lastOf(id) != nil {
			ids = append(ids, id)
		}
	}
	return ids
}
