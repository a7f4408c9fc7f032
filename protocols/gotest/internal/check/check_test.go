package check

import (
	"strconv"
	"testing"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// A script gives a checker the events of three servers, in orders that are too rare to wait for in a run. They are hosts 1 to 3.
type script struct{ *Checker }

func newScript() script {
	s := script{New()}
	for host := 1; host <= 3; host++ {
		s.step(event.Event{Kind: event.Named, Host: host, Text: strconv.Itoa(host)})
	}
	for host := 1; host <= 3; host++ {
		s.start(host)
	}
	return s
}

func (s script) step(e event.Event) { s.Step(s.now.Event+1, &e) }

func (s script) start(host int) {
	s.step(event.Event{Kind: event.Made, Host: host, Peers: []int{1, 2, 3}})
	s.set(host, 0, state{first: 1})
}

// set gives a host a state, as seen in the handler of a call.
func (s script) set(host, call int, to state) {
	s.step(event.Event{Kind: event.Changed, Host: host, Call: call,
		State: event.State{Term: to.term, Vote: to.vote, Commit: to.commit, First: to.first, From: to.first, Entries: to.log}})
}

func (s script) deliver(from, to int, rpc event.RPC) (call int) {
	call = len(s.calls)
	s.step(event.Event{Kind: event.Sent, Host: from, Peer: to, Call: call, RPC: rpc})
	s.step(event.Event{Kind: event.Received, Host: to, Call: call})
	return call
}

func (s script) wantNoFinding(t *testing.T) {
	t.Helper()
	for _, f := range s.findings {
		t.Errorf("want no finding, got: %s", f.Text)
	}
}

func TestACandidateIsComparedByTheLogThatItHasWhenItAsks(t *testing.T) {
	s, log, ask := newScript(), []event.Entry{{Term: 1}}, event.RPC{Method: event.RequestVote, Term: 2}
	s.set(1, 0, state{term: 2, first: 1})
	s.deliver(1, 3, ask)
	s.set(1, 0, state{term: 2, first: 1, log: log})
	s.set(2, 0, state{term: 2, first: 1, log: log})
	s.step(event.Event{Kind: event.Replied, Host: 2, Call: s.deliver(1, 2, ask), RPC: event.RPC{Success: 1}})
	s.wantNoFinding(t)
}

func TestAnEntryThatWasCompactedUnseenCountsAsCommitted(t *testing.T) {
	s, log := newScript(), []event.Entry{{Term: 1}, {Term: 2}}
	s.set(1, 0, state{term: 2, first: 1, log: log})
	s.set(2, 0, state{term: 2, first: 1, log: log})
	s.set(1, 0, state{term: 2, first: 3, commit: 2})
	s.set(2, 0, state{term: 2, first: 1, commit: 1, log: log})
	s.wantNoFinding(t)
}

func TestAChangeIsPutDownToItsHandlerAndNotToALaterRequest(t *testing.T) {
	s := newScript()
	first := s.deliver(1, 3, event.RPC{})
	s.deliver(2, 3, event.RPC{})
	s.set(3, first, state{term: 1, first: 1})
	if r := s.cause(s.servers[3]); r != &s.calls[first] {
		t.Errorf("want the request of s1, got %+v", r)
	}
}
