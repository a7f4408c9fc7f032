package bank

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// Begin opens a transaction: From pays Amount to each of To; or it changes several accounts, money and whatever else is counted
// there, all of it or nothing.
type Begin struct {
	Tx     string    `help:"name of the transaction (default: t1, t2 and so on)" max:"24"`
	From   Account   `help:"account to debit, such as n2.alice"`
	To     []Account `help:"accounts to credit, each with the full amount, such as n3.bob or n3.bob,n4.carol" max:"16"`
	Amount int64     `help:"amount to transfer" min:"1" max:"1000000000"`
	Moves  []Move    `help:"balance changes that sum to 0, in place of from, to and amount: n2.card:-40,n2.shop:40,n3.chairs:-1,n4.parcels:1" max:"16"`
}

// Changes are what it does to accounts.
func (b Begin) Changes() []Move {
	if len(b.Moves) > 0 {
		return b.Moves
	}
	ms := make([]Move, 0, 1+len(b.To))
	ms = append(ms, Move{b.From, -b.Amount * int64(len(b.To))})
	for _, to := range b.To {
		ms = append(ms, Move{to, b.Amount})
	}
	return ms
}

// Name is what to call the n-th transaction of a node.
func (b Begin) Name(n uint32) string {
	if b.Tx != "" {
		return b.Tx
	}
	return "t" + strconv.FormatUint(uint64(n), 10)
}

// Refusal says why it can't be begun among these nodes; "" when it can. Whether accounts are there, and hold enough, is for
// the participants to say.
func (b Begin) Refusal(members []engine.NodeID) string {
	if len(b.Moves) > 0 {
		return b.refusal(members)
	}
	if b.Amount < 1 {
		return "the amount must be at least 1"
	}
	if b.From == (Account{}) || len(b.To) == 0 {
		return "both from and to are required"
	}
	for i, a := range b.To {
		if a == b.From || slices.Contains(b.To[:i], a) {
			return say.Sprintf("the transaction lists %v twice", a)
		}
		if !IsParticipant(a.Node) || !slices.Contains(members, a.Node) {
			return say.Sprintf("%v is not a participant", a.Node)
		}
	}
	if !IsParticipant(b.From.Node) || !slices.Contains(members, b.From.Node) {
		return say.Sprintf("%v is not a participant", b.From.Node)
	}
	return ""
}

// refusal is Refusal for a transaction that names what changes.
func (b Begin) refusal(members []engine.NodeID) string {
	if b.From != (Account{}) || len(b.To) > 0 || b.Amount != 0 {
		return "moves cannot be combined with from, to or amount"
	}
	sum := int64(0)
	for i, m := range b.Moves {
		sum += m.Amount
		if slices.ContainsFunc(b.Moves[:i], func(x Move) bool { return x.Account == m.Account }) {
			return say.Sprintf("the transaction lists %v twice", m.Account)
		}
		if !IsParticipant(m.Account.Node) || !slices.Contains(members, m.Account.Node) {
			return say.Sprintf("%v is not a participant", m.Account.Node)
		}
	}
	if sum != 0 {
		return say.Sprintf("the moves must sum to 0, not %d", sum)
	}
	return ""
}
