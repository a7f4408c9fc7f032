package bank

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
)

// NamesOf lists nodes as a sentence does: n2, n3 and n4.
func NamesOf(ids []engine.NodeID) string {
	var b []byte
	for i, id := range ids {
		b = append(b, between(i, len(ids))...)
		b = id.AppendText(b)
	}
	return string(b)
}

// between is what stands before item i of n in a list.
func between(i, n int) string {
	switch i {
	case 0:
		return ""
	case n - 1:
		return " and "
	}
	return ", "
}

// MovesInWords says what a transaction does: 40 from n2.alice to n3.bob; or, where it is no transfer, n2.card −40 and n3.chairs −1.
func MovesInWords(moves []Move) string {
	if len(moves) < 2 {
		return "nothing"
	}
	if moves[1].Amount < 0 && isTransfer(reversed(moves)) && len(moves) > 2 {
		var b []byte
		for i, m := range moves[1:] {
			b = append(append(b, between(i, len(moves)-1)...), m.Account.String()...)
		}
		return engine.Sprint("% from each of % to %", -moves[1].Amount, string(b), moves[0].Account.String())
	}
	if !isTransfer(moves) {
		var b []byte
		for i, m := range moves {
			b = append(append(b, between(i, len(moves))...), m.Account.String()...)
			b = append(append(b, ' '), signed(m.Amount)...)
		}
		return string(b)
	}
	b := strconv.AppendInt(nil, moves[1].Amount, 10)
	b = append(b, " from "...)
	b = append(b, moves[0].Account.String()...)
	b = append(b, " to "...)
	if len(moves) > 2 {
		b = append(b, "each of "...)
	}
	for i, m := range moves[1:] {
		b = append(b, between(i, len(moves)-1)...)
		b = append(b, m.Account.String()...)
	}
	return string(b)
}

// isTransfer tells whether the first account pays all others the same.
func isTransfer(moves []Move) bool {
	return !slices.ContainsFunc(moves[1:], func(m Move) bool { return m.Amount != moves[1].Amount || m.Amount < 0 })
}

// AccountsInWords lists the accounts that a transaction touches at one participant.
func AccountsInWords(at engine.NodeID, moves []Move) string {
	var names []string
	for _, m := range moves {
		if m.Account.Node == at {
			names = append(names, m.Account.Name)
		}
	}
	var b []byte
	for i, name := range names {
		b = append(append(b, between(i, len(names))...), name...)
	}
	return string(b)
}

// HoldingsInWords describes the balances in a commit record: setting alice to 60.
func HoldingsInWords(hs []Holding) string {
	b := []byte("setting ")
	for i, h := range hs {
		b = append(b, between(i, len(hs))...)
		b = append(append(b, h.Name...), " to "...)
		b = strconv.AppendInt(b, h.Amount, 10)
	}
	return string(b)
}
