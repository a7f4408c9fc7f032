package bank

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A Decider is a node that coordinates.
type Decider interface {
	engine.Node
	// Knows tells whether a transaction that matches has ended like that, as far as it knows.
	Knows(committed bool, match func(tx string) bool) bool
	// Busy tells whether a transaction is under way.
	Busy() bool
}

// The forms of goals. A field that is left out means any.
type (
	txForm struct {
		Tx string `help:"transaction name (default: any)"`
	}
	nodeForm struct {
		Node engine.NodeID `arg:"true" optional:"true" help:"node to check (default: any)"`
		Tx   string        `help:"transaction name (default: any)"`
	}
	ledgerForm struct {
		Account Account `arg:"true" help:"account, such as n2.alice"`
	}
	noForm struct{}
)

// Goals are those that all such protocols have.
func Goals() []engine.Goal {
	return []engine.Goal{
		engine.When("decided", "whether any node knows the outcome of a transaction", func(g *engine.Global, f txForm) bool {
			return hasOutcome(g, nodeForm{Tx: f.Tx}, true) || hasOutcome(g, nodeForm{Tx: f.Tx}, false)
		}).Said("{tx|a transaction} is decided / no transaction[ named {tx}] is decided").Labeled("a transaction is decided"),
		engine.When("committed", "whether a node knows that a transaction committed", func(g *engine.Global, f nodeForm) bool {
			return hasOutcome(g, f, true)
		}).Said("{tx|a transaction} is committed[ at {node}] / no transaction[ named {tx}] has committed[ at {node}]").
			Labeled("a transaction commits"),
		engine.When("aborted", "whether a node knows that a transaction aborted", func(g *engine.Global, f nodeForm) bool {
			return hasOutcome(g, f, false)
		}).Said("{tx|a transaction} is aborted[ at {node}] / no transaction[ named {tx}] has aborted[ at {node}]").
			Labeled("a transaction aborts"),
		engine.When("prepared", "whether a participant is in doubt: it voted yes and does not know the outcome",
			func(g *engine.Global, f nodeForm) bool { return inDoubt(g, f, whatever) }).
			Said("{node|a participant} is prepared[ for {tx}] and in doubt / no transaction[ named {tx}] is in doubt[ at {node}]").
			Labeled("a participant is prepared"),
		engine.When("blocked", "whether an in-doubt participant has asked for the outcome and is still waiting",
			func(g *engine.Global, f nodeForm) bool { return inDoubt(g, f, (*Doubt).asked) }).
			Said("{node|a participant} is blocked[ on {tx}] / no transaction[ named {tx}] is blocked[ at {node}]").
			Labeled("a participant is blocked"),
		engine.When("settled", "whether every running node has finished all its transactions", settled).
			Said("no transaction is in progress / a transaction is in progress").Labeled("all transactions finish"),
		engine.Measure("ledger", "balance of an account", func(g *engine.Global, f ledgerForm) int64 {
			if h := booksOf(g, f.Account.Node).Account(f.Account.Name); h != nil {
				return h.Amount
			}
			return 0
		}).Said("balance of {account}").Labeled("account balance").Aliased("balance"),
		engine.Measure("total", "sum of all balances at running participants", func(g *engine.Global, _ noForm) (n int64) {
			for _, p := range engine.Each[Participant](g) {
				n += p.Kept().Sum()
			}
			return n
		}).Said("total balance").Labeled("total balance"),
	}
}

// booksOf are a participant's books: while it is down, those on its disk.
func booksOf(g *engine.Global, id engine.NodeID) *Books {
	if p, ok := engine.Find[Participant](g, id); ok {
		return &p.Kept().Books
	}
	k := &Keeper{self: self{id: id}}
	if i := slices.Index(g.IDs, id); i >= 0 && g.Disk(i) != nil && id.Index() > 1 { // n1 coordinates
		k.read(g.Disk(i))
	}
	return &k.Books
}

func whatever(*Doubt) bool { return true }

func (d *Doubt) asked() bool { return d.Asked }

func (f nodeForm) matches(id engine.NodeID, tx string) bool {
	return (f.Node == 0 || f.Node == id) && (f.Tx == "" || f.Tx == tx)
}

func hasOutcome(g *engine.Global, f nodeForm, commit bool) bool {
	for id, p := range engine.Each[Participant](g) {
		if p.Kept().Known.Has(commit, func(tx string) bool { return f.matches(id, tx) }) {
			return true
		}
	}
	for id, c := range engine.Each[Decider](g) {
		if c.Knows(commit, func(tx string) bool { return f.matches(id, tx) }) {
			return true
		}
	}
	return false
}

// Has tells whether a transaction that matches has ended like that.
func (os Outcomes) Has(committed bool, match func(tx string) bool) bool {
	return slices.ContainsFunc(os, func(o Outcome) bool { return o.Committed == committed && match(o.Tx) })
}

func inDoubt(g *engine.Global, f nodeForm, how func(*Doubt) bool) bool {
	for id, p := range engine.Each[Participant](g) {
		doubts := p.Kept().Doubts
		for i := range doubts {
			if f.matches(id, doubts[i].Tx) && how(&doubts[i]) {
				return true
			}
		}
	}
	return false
}

func settled(g *engine.Global, _ noForm) bool {
	for _, c := range engine.Each[Decider](g) {
		if c.Busy() {
			return false
		}
	}
	return !inDoubt(g, nodeForm{}, whatever)
}
