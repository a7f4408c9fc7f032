package security

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// Facts.
type (
	// Asked records that a user requested a transfer.
	Asked struct {
		User engine.NodeID
		N    int `id:"true"`
	}
	// Moved records that a transfer was paid.
	Moved struct {
		User   engine.NodeID
		N      int `id:"true"`
		Signed bool
	}
	// Stolen records that the attacker forged a request with a captured token. A replay needs no token of its own.
	Stolen struct {
		Audience string
		Bound    bool
	}
	// Named records a write to a file that a user chose.
	Named struct {
		User engine.NodeID
		File string
	}
)

func monitors() []engine.Monitor {
	payments := func(afterTheft bool) func() engine.Observer {
		return func() engine.Observer { return &paidAsAsked{AfterTheft: afterTheft, Unpaid: map[Asked]int{}} }
	}
	return []engine.Monitor{
		{Name: "paid as asked", Title: "Each payment is made once, at its user's request, unless a token is stolen",
			Counterpart: engine.Counterpart{Counter: "duplicate-writes",
				OnlyCounter:   "Without nonces, this compares only totals, so a repeated payment can stand in for one that is still unpaid.",
				OnlyInvariant: "A forged payment repeats no request, so it does not count as a duplicate."},
			New: payments(false), Guaranteed: engine.Unless(unsafePayments)},
		{Name: "written as allowed", Title: "No user can make the gateway write a file that the user has no permission to write",
			New: func() engine.Observer { return new(writtenAsAllowed) }, Guaranteed: engine.Unless(unsafeFiles)},
		{Name: "safe after theft", Title: "After a stolen token is used, each payment was still requested by its user and is made once",
			Counterpart: engine.Counterpart{Counter: "duplicate-writes",
				OnlyInvariant: "A forged payment repeats no request, so it does not count as a duplicate."},
			New: payments(true), Guaranteed: engine.Unless(unsafeAfterTheft)},
	}
}

// paidAsAsked matches payments with requests. With AfterTheft it reports the unsigned payments after a stolen token for payments was used,
// and without it all others.
type paidAsAsked struct {
	AfterTheft bool
	Unpaid     map[Asked]int // 0 once paid; a user's transfers without a nonce share an entry
	Stolen     bool
}

func (m *paidAsAsked) Observe(_ engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Asked:
		m.Unpaid[f]++
	case Stolen:
		m.Stolen = m.Stolen || f.Audience == forPayments
	case Moved:
		a := Asked{f.User, f.N}
		unpaid, asked := m.Unpaid[a]
		switch {
		case unpaid > 0:
			m.Unpaid[a]--
		case m.AfterTheft != (m.Stolen && !f.Signed):
		case !asked:
			return engine.Violated("%v is charged for a transfer that it never requested", f.User)
		case f.N == 0:
			return engine.Violated("%v is charged more times than it requested", f.User)
		default:
			return engine.Violated("%v is charged twice for nonce %d", f.User, lives.Count(f.N))
		}
	}
	return nil
}

type writtenAsAllowed struct{}

func (*writtenAsAllowed) Observe(_ engine.NodeID, fact any) error {
	if f, is := fact.(Named); is && folder(f.File) != f.User.String() {
		return engine.Violated("%v made the gateway write %s without having permission", f.User, f.File)
	}
	return nil
}
