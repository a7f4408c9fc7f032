package commitstage

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// isPayment reports whether all accounts but the first change by the same amount.
func isPayment(moves []bank.Move) bool {
	return len(moves) > 1 && !slices.ContainsFunc(moves[2:], func(m bank.Move) bool { return m.Amount != moves[1].Amount })
}

// amount formats a balance. Accounts that count other things than money get no unit.
func (r *run) amount(n int64) string {
	if r.money {
		return Dollars(n)
	}
	return engine.Sprint("%", n)
}

// Dollars formats an amount of money.
func Dollars(n int64) string { return engine.Sprint("%$%", either(n < 0, "−", ""), max(n, -n)) }

// describe says what a transaction does, in two parts: "alice pays $10", "each to bob and carol."
func (r *run) describe(t *tx) (head, tail string) {
	var names []string
	if !r.money {
		for _, m := range t.moves {
			names = append(names, engine.Sprint("% %%", m.Account.Name, either(m.Amount < 0, "−", "+"), max(m.Amount, -m.Amount)))
		}
		return strings.Join(names, ", "), ""
	}
	for _, m := range t.moves[1:] {
		names = append(names, m.Account.Name)
	}
	first, each, several := t.moves[0].Account.Name, t.moves[1].Amount, len(names) > 1
	others := either(len(names) > 2, engine.Sprint("% others", len(names)), strings.Join(names, " and "))
	if each < 0 {
		return others + either(several, " each", ""), engine.Sprint("% % to %.", either(several, "pay", "pays"), r.amount(-each), first)
	}
	return first + " pays " + r.amount(each), either(several, "each to ", "to ") + others + "."
}

// Payment describes a transfer: "alice pays $10 each to bob and carol".
func Payment(moves []bank.Move) string {
	head, tail := (&run{money: true}).describe(&tx{moves: moves})
	return head + " " + strings.TrimSuffix(tail, ".")
}

// who names up to three nodes, and counts more.
func who(ids []engine.NodeID) string {
	if len(ids) > 3 {
		return engine.Sprint("% and % others", ids[0], len(ids)-1)
	}
	return bank.NamesOf(ids)
}

// anyOf is like who, with "or".
func anyOf(ids []engine.NodeID) string { return strings.Replace(who(ids), " and ", " or ", 1) }

// subject is like who, followed by the form of a verb that agrees with it.
func subject(ids []engine.NodeID, one, many string) string {
	return who(ids) + " " + either(len(ids) == 1, one, many)
}

func either(first bool, a, b string) string {
	if first {
		return a
	}
	return b
}
