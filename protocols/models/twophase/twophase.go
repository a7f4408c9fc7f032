package twophase

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/commitstage"
	"quorumlab/protocols/kit/bank"
)

// Protocol declares all that the kernel, the search, the page and the tests need to know.
var Protocol = engine.Protocol{
	Name:  "twophase",
	Title: "Two-phase commit",
	About: "An atomic commit protocol: a transaction commits at every participant or at none, despite crashes and lost messages. " +
		"A participant that has voted yes blocks until it learns the decision. Includes presumed abort (Mohan, Lindsay and " +
		"Obermarck, 1986) and cooperative termination (Bernstein, Hadzilacos and Goodman, 1987).",
	RealKeys: []engine.RealKeys{
		{System: "Vitess", Names: "transaction_mode", Advice: "every transaction uses two-phase commit"},
		{System: "PostgreSQL", Names: "max_prepared_transactions", Advice: "the transactions engine has PREPARE TRANSACTION"},
	},
	Roles: []engine.Role{
		{
			Name: "coordinator", Letter: 'n', Min: 1, Default: 1, Max: 1,
			NoAdd:    "participants know only n1 as the coordinator",
			Help:     "collects the votes and decides whether to commit",
			Commands: []any{bank.Begin{}},
			New:      engine.New(func(c engine.Config[Params]) engine.Node { return &coordinator{Config: c} }),
		},
		{
			Name: "participant", Letter: 'n', Min: 1, Default: 2, Max: bank.ParticipantsMax,
			Help:     "stores accounts and votes on transactions",
			Commands: []any{bank.Begin{}, Close{}},
			New:      engine.New(func(c engine.Config[Params]) engine.Node { return &participant{Config: c, Keeper: bank.Keep(c.Birth)} }),
			Disk:     bank.Disk{}, Write: bank.WriteDisk,
		},
		bank.ClientRole[Params](),
	},
	Params: defaults(),
	Messages: []any{bank.Prepare{}, bank.Vote{}, bank.Commit{}, bank.Abort{}, Ack{}, Inquire{}, bank.ReadRequest{}, bank.ReadReply{},
		bank.TransferRequest{}, bank.TransferReply{}},
	Timers:  []any{voteTimeout{}, resend{}, inDoubt{}, bank.Retry{}},
	Results: []any{bank.Committed{}, bank.Aborted{}, bank.Balance{}, bank.Refused{}, Closed{}},
	Facts:   []any{bank.Voted{}, bank.Decided{}},

	Invariants: []engine.Invariant{bank.Money(), bank.Atomicity(),
		{Name: "promise", Title: "A participant that voted yes never aborts unilaterally", Check: promise, Says: saysPromise, Guaranteed: engine.Unless(givingUp)}},
	Monitors: bank.Monitors(),
	Goals:    bank.Goals(),
	Audit:    bank.Audit(),
	Explore:  exploration(),

	Decisions: []engine.Decision{onPrepare, onDoubt, onAllYes, onNo, onMissingVote, onRecovery},
	Roleplay:  roleplay(),

	Stage:    stage,
	Answer:   commitstage.TwoPhase.Answer,
	Sandbox:  sandbox(),
	Layout:   engine.Star,
	Statuses: statuses(),
	Kinds:    kinds(),
	Panels:   bank.Panels(),
	Spans:    bank.Spans(),
}

// exploration is one transfer, with a crash of anybody at any point.
func exploration() engine.Exploration {
	return engine.Exploration{
		Counts: map[byte]int{'n': 3, 'c': 0},
		Commands: func([]engine.NodeID) []engine.Asked {
			return []engine.Asked{{To: bank.CoordinatorID(), Event: bank.Begin{Tx: "t1", From: bank.Account{Node: engine.ID('n', 2), Name: "alice"},
				To: []bank.Account{{Node: engine.ID('n', 3), Name: "bob"}}, Amount: 40}}}
		},
		Faults: engine.Faults{Crashes: 1, Timeouts: 3},
	}
}
