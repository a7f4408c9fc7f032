package paxos

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A candidate is a proposal that is in phase 2, or could reach it in a ballot that has already started.
type candidate struct {
	ballot  int
	value   string
	holders set // acceptors whose last accepted proposal it is, or may become
	counted set // acceptors whose Accepted a learner has counted, or will receive
}

// A forecast works out which values can still be learned. It follows the rules of the two phases, and does not assume that Paxos is safe.
type forecast struct {
	quorum     int
	up         set
	acceptors  []acceptor // by node index, from 0; read from the disk if the node is down
	proposers  []*server  // those with a pending Propose, by ascending ballot
	candidates []candidate
}

// outcomes implements [engine.Exploration.Outcomes]. A value can be learned in two ways: its ballot has already started and can still
// reach a quorum, or a new ballot proposes it.
func outcomes(g *engine.Global, inFlight []engine.Envelope) (values []string, decided bool) {
	buggy := false
	for _, s := range engine.Each[*server](g) {
		if s.chosen != "" {
			return []string{s.chosen}, true
		}
		buggy = buggy || s.Params.ForgetsPromise || s.Params.IgnoresVotes || s.Params.HalfQuorum
	}
	f := newForecast(g)
	for _, e := range inFlight {
		switch m := e.Body.(type) {
		case Accept:
			if c := f.candidate(m.Ballot, m.Value); f.promisedAtMost(m.Ballot).has(e.To) {
				c.holders = c.holders.with(e.To)
			}
		case Accepted:
			c := f.candidate(m.Ballot, m.Value)
			c.counted = c.counted.with(e.From)
		case Promise:
			if m.Voted > 0 {
				f.candidate(m.Voted, m.Value)
			}
		case Learned:
			values = include(values, m.Value)
		}
	}
	for _, p := range f.proposers {
		if p.phase == preparing {
			f.finishPhaseOne(p, inFlight)
		}
		if buggy {
			values = include(values, p.own)
		}
	}
	for _, c := range f.candidates {
		for _, s := range engine.Each[*server](g) {
			for i, ballot := range s.heard {
				if ballot == c.ballot {
					c.counted |= 1 << i
				}
			}
		}
		if buggy || (c.holders|c.counted).size() >= f.quorum { // with a bug, nothing is ruled out
			values = include(values, c.value)
		}
	}
	return f.ofNewBallots(values, ^set(0)), false
}

// choices returns the values that a new ballot could get chosen among the running servers, if no message in flight ever arrived.
func choices(g *engine.Global) []string {
	f := newForecast(g)
	return f.ofNewBallots(nil, f.up)
}

func newForecast(g *engine.Global) *forecast {
	f := &forecast{}
	n := 0
	for i, node := range g.Nodes {
		if s, ok := node.(*server); ok {
			n = max(n, s.acceptors)
		} else if d, size := g.Disk(i), 0; d != nil && d.Get(diskAcceptors, &size) {
			n = max(n, size)
		}
	}
	f.quorum, f.acceptors = majority(n), make([]acceptor, n)
	for i, id := range g.IDs {
		if id.Index() > n {
			continue
		}
		a := &f.acceptors[id.Index()-1]
		if s, ok := g.Nodes[i].(*server); ok {
			*a, f.up = s.acceptor, f.up.with(id)
			if len(s.ops) > 0 {
				f.proposers = append(f.proposers, s)
				for j := len(f.proposers) - 1; j > 0 && f.proposers[j-1].ballot > s.ballot; j-- {
					f.proposers[j-1], f.proposers[j] = s, f.proposers[j-1]
				}
			}
		} else if d := g.Disk(i); d != nil {
			d.Get(diskAcceptor, a)
		}
		if a.Voted > 0 {
			c := f.candidate(a.Voted, a.Value)
			c.holders = c.holders.with(id)
		}
	}
	return f
}

// candidate finds or adds a candidate. The result is valid until the next call.
func (f *forecast) candidate(ballot int, value string) *candidate {
	i := slices.IndexFunc(f.candidates, func(c candidate) bool { return c.ballot == ballot && c.value == value })
	if i < 0 {
		i, f.candidates = len(f.candidates), append(f.candidates, candidate{ballot: ballot, value: value})
	}
	return &f.candidates[i]
}

func (f *forecast) promisedAtMost(ballot int) (s set) {
	for i, a := range f.acceptors {
		if a.Promised <= ballot {
			s |= 1 << i
		}
	}
	return s
}

func (f *forecast) votedAtMost(ballot int) (s set) {
	for i, a := range f.acceptors {
		if a.Voted <= ballot {
			s |= 1 << i
		}
	}
	return s
}

// finishPhaseOne adds the proposals that p may make in its current ballot. It proposes the value of an earlier ballot if a promise
// reports that ballot, and a quorum of promises report nothing later.
func (f *forecast) finishPhaseOne(p *server, inFlight []engine.Envelope) {
	var asked set // will receive the Prepare, and may promise
	for _, e := range inFlight {
		if m, ok := e.Body.(Prepare); ok && e.From == p.ID && m.Ballot == p.ballot {
			asked = asked.with(e.To)
		}
	}
	asked &= f.promisedAtMost(p.ballot)
	try := func(latest int, value string, reported bool) {
		responders := p.from | asked&f.votedAtMost(latest)
		for _, e := range inFlight {
			if m, ok := e.Body.(Promise); ok && e.To == p.ID && m.Ballot == p.ballot && m.Voted <= latest {
				responders, reported = responders.with(e.From), reported || m.Voted == latest
			}
		}
		if reported && responders.size() >= f.quorum {
			f.candidate(p.ballot, value).holders |= f.promisedAtMost(p.ballot)
		}
	}
	if p.latest == 0 {
		try(0, p.own, true)
	} else {
		try(p.latest, p.proposal, true)
	}
	for _, c := range f.candidates {
		if p.latest < c.ballot && c.ballot < p.ballot {
			try(c.ballot, c.value, c.holders&asked != 0)
		}
	}
}

// ofNewBallots adds the values that a ballot that has not started could propose, with promises from the given acceptors. A proposer
// always counts its own promise. What new ballots get accepted needn't be considered, because it has one of these values.
func (f *forecast) ofNewBallots(values []string, among set) []string {
	for _, p := range f.proposers {
		try := func(latest int, value string, holders set) {
			q := among & f.votedAtMost(latest)
			if q.has(p.ID) && q.size() >= f.quorum && q&holders != 0 {
				values = include(values, value)
			}
		}
		try(0, p.own, among)
		for _, c := range f.candidates {
			try(c.ballot, c.value, c.holders)
		}
	}
	return values
}

func (s set) has(id engine.NodeID) bool { return s.with(id) == s }

func include(values []string, v string) []string {
	if slices.Contains(values, v) {
		return values
	}
	return append(values, v)
}
