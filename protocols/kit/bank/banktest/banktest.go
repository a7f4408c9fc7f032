// Package banktest draws commands for protocols that commit over accounts.
package banktest

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// Contended draws transfers and reads that meet: of a few accounts, some of which are not there. It is for enginetest.Draw.
func Contended(r *engine.Rand, to engine.NodeID, _ []engine.NodeID) any {
	pick := func() bank.Account {
		accounts := []struct {
			node int
			name string
		}{{2, "alice"}, {3, "bob"}, {2, "ivan"}, {3, "judy"}, {2, "alice"}, {3, "bob"}, {2, "zoe"}, {1, "bob"}, {9, "bob"}}
		a := accounts[r.IntN(len(accounts)-r.IntN(4))]
		return bank.Account{Node: engine.ID('n', a.node), Name: a.name}
	}
	if to.Letter() == 'c' {
		return bank.Read{Account: pick()}
	}
	b := bank.Begin{Tx: []string{"", "x", "y"}[r.IntN(3)], From: pick(), To: []bank.Account{pick()}, Amount: int64(1 + r.IntN(5))}
	if r.IntN(3) == 0 {
		b.To = append(b.To, pick())
	}
	return b
}
