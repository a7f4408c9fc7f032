package threephase

import (
	"math/bits"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/commitstage"
	"quorumlab/protocols/kit/bank"
)

// Protocol declares all that the kernel, the search, the page and the tests need to know.
var Protocol = engine.Protocol{
	Name:  "threephase",
	Title: "Three-phase commit",
	About: "An atomic commit protocol that does not block when the coordinator crashes, provided that messages arrive within the timeouts and " +
		"no link fails. Skeen, Nonblocking Commit Protocols, 1981, with the termination protocol of Bernstein, Hadzilacos and Goodman, 1987.",
	Roles: []engine.Role{
		{
			Name: "coordinator", Letter: 'n', Min: 1, Default: 1, Max: 1,
			NoAdd:    "participants know only n1 as the coordinator",
			Help:     "collects the votes, sends PreCommit and then commits",
			Commands: []any{bank.Begin{}},
			New:      engine.New(func(c engine.Config[Params]) engine.Node { return &coordinator{Config: c} }),
		},
		{
			Name: "participant", Letter: 'n', Min: 1, Default: 2, Max: bank.ParticipantsMax,
			Help: "stores accounts, votes, and runs the termination protocol if the coordinator fails",
			New:  engine.New(func(c engine.Config[Params]) engine.Node { return &participant{Config: c, Keeper: bank.Keep(c.Birth)} }),
			Disk: bank.Disk{}, Write: bank.WriteDisk,
		},
		bank.ClientRole[Params](),
	},
	Params: defaults(),
	Messages: []any{bank.Prepare{}, bank.Vote{}, PreCommit{}, Ack{}, bank.Commit{}, bank.Abort{}, StateRequest{}, State{}, bank.ReadRequest{}, bank.ReadReply{},
		bank.TransferRequest{}, bank.TransferReply{}},
	Timers:  []any{voteTimeout{}, ackTimeout{}, inDoubt{}, gathered{}, bank.Retry{}},
	Results: []any{bank.Committed{}, bank.Aborted{}, bank.Balance{}, bank.Refused{}},
	Facts:   []any{bank.Voted{}, bank.Decided{}},
	Assumes: engine.Assumptions{Reliable: true, Synchronous: true, WholeBatches: true},

	Invariants: []engine.Invariant{bank.Atomicity(), bank.Money()},
	Monitors:   bank.Monitors(),
	Goals:      bank.Goals(),
	Audit:      bank.Audit(),
	Explore: engine.Exploration{
		Counts: map[byte]int{'n': 4, 'c': 0},
		Commands: func([]engine.NodeID) []engine.Asked {
			account := func(n int, name string) bank.Account { return bank.Account{Node: engine.ID('n', n), Name: name} }
			return []engine.Asked{{To: bank.CoordinatorID(), Event: bank.Begin{Tx: "t1", From: account(2, "alice"),
				To: []bank.Account{account(3, "bob"), account(4, "carol")}, Amount: 40}}}
		},
		Faults: engine.Faults{Crashes: 1},
	},

	Stage:   commitstage.ThreePhase.Stage,
	Answer:  commitstage.ThreePhase.Answer,
	Sandbox: sandbox(),
	Layout:  engine.Star,
	Statuses: append([]engine.Status{
		{Name: "coordinator", Shape: engine.Hexagon, Means: "collects the votes, sends PreCommit and then commits"},
		{Name: bank.StatusPrecommitted, Shape: engine.Diamond, Means: "has received PreCommit, so it knows that every participant voted yes"},
	}, bank.Statuses()...),
	Kinds: append([]engine.Kind{
		{Name: "Prepare", Intent: engine.Ask, Means: "phase 1: asks a participant to prepare and vote"},
		{Name: "Vote", Intent: engine.Yes, Means: "yes: prepared and uncertain; no: aborted"},
		{Name: "PreCommit", Intent: engine.Tell, Means: "phase 2: every participant voted yes"},
		{Name: "Ack", Intent: engine.Ack, Means: "the participant has logged PreCommit"},
		{Name: "Commit", Intent: engine.Order, Means: "phase 3: the decision is to commit"},
		{Name: "Abort", Intent: engine.Order, Means: "the decision is to abort"},
		{Name: "StateRequest", Intent: engine.Ask, Means: "termination protocol: asks for a node's state"},
		{Name: "State", Intent: engine.Ack, Means: "the sender's state: uncertain, committable, committed, aborted, or still collecting responses"},
	}, bank.Kinds()...),
	Panels: bank.Panels(),
	Spans:  bank.Spans(),
}

// View draws the coordinator: how many answers it has for the first transaction under way.
func (c *coordinator) View(v *engine.View) {
	v.Status("coordinator")
	if len(c.txs) > 0 {
		t := &c.txs[0]
		all := len(bank.Participants(nil, t.Moves))
		if have := all - bits.OnesCount32(t.Missing); t.Committable {
			v.Tally("% of % Acks", have, all)
		} else {
			v.Tally("% of % votes", have, all)
		}
	}
	if v.Brief() {
		return
	}
	v.Field("incarnation", c.life)
	for i := range c.txs {
		t := &c.txs[i]
		doing := "waiting for votes from"
		if t.Committable {
			doing = "committable: waiting for Acks from"
		}
		v.Fieldf(engine.Plain(t.Name), "%, % %", bank.MovesInWords(t.Moves), doing, bank.NamesOf(c.missing(t)))
	}
	c.known.View(v)
	bank.ViewLog(c.log, v.Row(bank.PanelLog))
}

// Progress describes the coordinator for the stage.
func (c *coordinator) Progress() commitstage.Progress {
	p := commitstage.Progress{Log: c.log}
	for i := range c.txs {
		t := &c.txs[i]
		p.Open = append(p.Open, commitstage.Open{ID: t.ID, Moves: t.Moves, Voting: !t.Committable, Missing: c.missing(t)})
	}
	return p
}
