package paxos

import (
	"fmt"
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/canon"
	paxosspec "quorumlab/protocols/models/paxos-spec"
)

// The bounds of the specification that runs are checked against. Its values v1, v2 and v3 stand for the proposals.
const (
	acceptors = 3
	ballots   = 24 // numbered from 0; servers start at 1
)

func proposals() []string { return []string{"foo", "bar", "baz"} }

// checker steps the specification alongside a run. An action is armed while it is enabled and would change the state.
type checker struct {
	node  engine.Node
	out   *engine.Out
	armed []any
	msgs  []sent // the specification's msgs variable: the sent messages that it models
}

// sent is a message without its recipient.
type sent struct {
	from engine.NodeID
	body any
}

func newChecker(t *testing.T) *checker {
	t.Helper()
	table, err := paxosspec.Protocol.Table()
	if err != nil {
		t.Fatal(err)
	}
	params := paxosspec.Protocol.Params.(paxosspec.Params)
	params.Acceptors, params.Values, params.Ballots = acceptors, len(proposals()), ballots
	id := engine.ID('s', 1)
	j := &checker{node: paxosspec.Protocol.Roles[0].New(engine.Birth{ID: id, Members: []engine.NodeID{id}, Params: params}), out: engine.NewOut(table, false)}
	j.step(engine.Start{Disk: engine.NewDisk(table)})
	return j
}

func (j *checker) step(event any) {
	j.armed = slices.DeleteFunc(j.armed, func(a any) bool { return a == event })
	j.out.Begin(engine.Rand{}, nil)
	j.node.Step(engine.Input{Event: event, From: engine.ID('s', 1)}, j.out)
	for _, e := range j.out.Effects() {
		j.armed = slices.DeleteFunc(j.armed, func(a any) bool { return a == e.Body })
		if e.Kind == engine.SetTimer {
			j.armed = append(j.armed, e.Body)
		}
	}
}

// checkSend checks that the specification has already sent m, or can send it in its next step.
func (j *checker) checkSend(m sent) error {
	if slices.Contains(j.msgs, m) {
		return nil
	}
	acc := int8(m.from.Index())
	value := func(s string) int8 { return int8(slices.Index(proposals(), s) + 1) }
	var action any
	switch b := m.body.(type) {
	case Prepare:
		action = paxosspec.Phase1a{Bal: int8(b.Ballot)}
	case Promise:
		if reported, want := lastVote(b.Voted, b.Value), j.acceptor(acc)[1]; reported != want {
			return fmt.Errorf("%v promises ballot %d and reports %q, want %q", m.from, b.Ballot, reported, want)
		}
		action = paxosspec.Phase1b{Bal: int8(b.Ballot), Acc: acc}
	case Accept:
		action = paxosspec.Phase2a{Bal: int8(b.Ballot), Val: value(b.Value)}
	case Accepted:
		action = paxosspec.Phase2b{Bal: int8(b.Ballot), Acc: acc}
	default:
		return nil
	}
	if !slices.Contains(j.armed, action) {
		return fmt.Errorf("%v sends %s, but %s is not enabled", m.from, engine.TextOf(m.body), engine.TextOf(action))
	}
	j.step(action)
	j.msgs = append(j.msgs, m)
	return nil
}

// acceptor returns an acceptor's promise and last vote, as shown in the specification's view.
func (j *checker) acceptor(acc int8) (cells [2]string) {
	rows := engine.Look(j.node, false).Rows
	row := rows[slices.IndexFunc(rows, func(r *engine.Row) bool { return r.Name == fmt.Sprint("acceptor ", acc) })]
	return [2]string{row.Cells[0].Text, row.Cells[1].Text}
}

func lastVote(ballot int, value string) string {
	if ballot == 0 {
		return "no vote"
	}
	return fmt.Sprintf("voted v%d in %d", slices.Index(proposals(), value)+1, ballot)
}

// checkState checks that a server's state matches its acceptor's state in the specification.
func (j *checker) checkState(s *server) error {
	has := [2]string{"promised none", lastVote(s.Voted, s.Value)}
	if s.Promised > 0 {
		has[0] = fmt.Sprint("promised ", s.Promised)
	}
	if want := j.acceptor(int8(s.ID.Index())); has != want {
		return fmt.Errorf("%v has %q; the specification has %q", s.ID, has, want)
	}
	return nil
}

// cluster is stepped by hand. Any sent message may be delivered at any time, repeatedly or never.
type cluster struct {
	checker *checker
	params  Params
	table   *canon.Table
	out     *engine.Out
	nodes   []*server
	disks   []*engine.Disk
	timers  []map[any]bool
	sent    []envelope
}

type envelope struct {
	sent
	to int // index into cluster.nodes
}

func (c *cluster) start(i int, restart bool) error {
	ids := []engine.NodeID{engine.ID('n', 1), engine.ID('n', 2), engine.ID('n', 3)}
	c.nodes[i] = Protocol.Roles[0].New(engine.Birth{ID: ids[i], Members: ids, Params: c.params}).(*server)
	c.timers[i] = map[any]bool{}
	return c.step(i, engine.Input{Event: engine.Start{Disk: c.disks[i].Clone(), Restart: restart}})
}

// step steps server i, then the specification.
func (c *cluster) step(i int, in engine.Input) error {
	s := c.nodes[i]
	c.out.Begin(engine.Rand{}, nil)
	s.Step(in, c.out)
	for _, e := range c.out.Effects() {
		switch e.Kind {
		case engine.Persist:
			c.disks[i].Apply(e.Kind, e.Key, slices.Clone(c.out.Bytes()[e.Off:e.Off+e.Len]), 0)
		case engine.SetTimer:
			c.timers[i][e.Body] = true
		case engine.CancelTimer:
			delete(c.timers[i], e.Body)
		case engine.Send:
			m := sent{s.ID, e.Body}
			c.sent = append(c.sent, envelope{m, e.To.Index() - 1})
			if err := c.checker.checkSend(m); err != nil {
				return err
			}
			if err := c.checkSelfSend(m); err != nil {
				return err
			}
		}
	}
	return c.checker.checkState(s)
}

// checkSelfSend accounts for the response that a proposer sends to itself, which never appears on the network.
func (c *cluster) checkSelfSend(m sent) error {
	switch b := m.body.(type) {
	case Prepare:
		if c.checker.acceptor(int8(m.from.Index()))[0] == fmt.Sprint("promised ", b.Ballot) {
			return nil // it was broadcast
		}
		c.checker.step(paxosspec.Phase1b{Bal: int8(b.Ballot), Acc: int8(m.from.Index())})
	case Accept:
		return c.checker.checkSend(sent{m.from, Accepted(b)})
	}
	return nil
}

// randomStep performs one random restart, proposal, timeout or delivery.
func (c *cluster) randomStep(r *engine.Rand) error {
	i := r.IntN(acceptors)
	switch k := r.IntN(20); {
	case k == 0:
		return c.start(i, true)
	case k < 3:
		return c.step(i, engine.Input{Op: 1, Event: Propose{proposals()[r.IntN(len(proposals()))]}})
	case k < 5 && c.timers[i][again{}]:
		delete(c.timers[i], again{})
		return c.step(i, engine.Input{From: c.nodes[i].ID, Event: again{}})
	case len(c.sent) > 0:
		// Half of the time, pick a recent message so that the run makes progress.
		n := len(c.sent)
		if r.IntN(2) == 0 {
			n = min(n, 6)
		}
		m := c.sent[len(c.sent)-1-r.IntN(n)]
		return c.step(m.to, engine.Input{From: m.from, Event: m.body})
	}
	return nil
}

// checkRuns returns the number of random runs that learned a value, and the first step that the specification doesn't allow.
func checkRuns(t *testing.T, params Params, runs uint64) (learned int, mismatch error) {
	t.Helper()
	table, err := Protocol.Table()
	if err != nil {
		t.Fatal(err)
	}
	for seed := range runs {
		r := engine.Stream(seed, 1, 0, 0)
		c := &cluster{checker: newChecker(t), params: params, table: table, out: engine.NewOut(table, false),
			nodes: make([]*server, acceptors), disks: make([]*engine.Disk, acceptors), timers: make([]map[any]bool, acceptors)}
		for i := range c.nodes {
			c.disks[i] = engine.NewDisk(table)
			if err := c.start(i, false); err != nil {
				t.Fatal(err)
			}
		}
		highest := func() (b int) {
			for _, s := range c.nodes {
				b = max(b, s.nextBallot())
			}
			return b
		}
		for range 200 {
			if highest() >= ballots {
				break
			}
			if err := c.randomStep(&r); err != nil {
				return learned, fmt.Errorf("run %d: %w", seed, err)
			}
		}
		if slices.ContainsFunc(c.nodes, func(s *server) bool { return s.chosen != "" }) {
			learned++
		}
	}
	return learned, nil
}

func TestEachStepIsAStepOfTheSpecification(t *testing.T) {
	for _, params := range []Params{defaults(), explored()} {
		learned, mismatch := checkRuns(t, params, 60)
		if mismatch != nil {
			t.Error(mismatch)
		}
		if learned < 20 {
			t.Errorf("a value was learned in %d of 60 runs: too few to exercise the protocol", learned)
		}
	}
}

func TestTheSpecificationRejectsEachInjectedBug(t *testing.T) {
	for name, change := range map[string]func(p *Params){
		"forgets-promise": func(p *Params) { p.ForgetsPromise = true },
		"ignores-votes":   func(p *Params) { p.IgnoresVotes = true },
		"half-quorum":     func(p *Params) { p.HalfQuorum = true },
	} {
		p := defaults()
		change(&p)
		if _, mismatch := checkRuns(t, p, 60); mismatch == nil {
			t.Errorf("%s: the specification allowed every step despite the bug", name)
		}
	}
}
