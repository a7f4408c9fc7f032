package answer_test

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
	"quorumlab/protocols/sim"
)

// committedTransaction replays the run. A node has committed a transaction once it lists that outcome or sends Commit, and until it
// loses its disk. Item is the transaction's ID.
func committedTransaction(run *sim.Recording, c engine.Claim) bool {
	ever, now := false, map[engine.NodeID]bool{}
	matches := func(id bank.ID) bool { return id.String() == c.Item }
	requested := map[bank.ID]bool{} // the transactions that began for the claim's operation
	if c.Item == "" {
		matches = func(id bank.ID) bool { return requested[id] }
	}
	_, _, err := run.Scan(0, func(w *sim.World) bool {
		if int64(w.Count()) > c.At.Event {
			return true
		}
		for _, m := range w.Snapshot(nil).Members {
			now[m.ID] = now[m.ID] && !m.Wiped
		}
		e := run.Trace().Event(w.Count())
		if e.Node < 0 || e.Kind == sim.KindAction {
			return false
		}
		n := w.NodeAt(int(e.Node))
		commits := slices.ContainsFunc(outcomesOf(n.Engine), func(o bank.Outcome) bool { return o.Committed && matches(o.ID) })
		for _, body := range messagesOf(run, e) {
			switch m := body.(type) {
			case bank.Prepare:
				requested[m.ID] = requestOf(run, e) == c.Op
			case bank.Commit:
				commits = commits || matches(m.ID)
			}
		}
		ever, now[n.ID] = ever || commits, now[n.ID] || commits
		return false
	})
	if err != nil {
		panic(err)
	}
	if c.Node != 0 {
		return now[c.Node]
	}
	return ever
}

// outcomesOf returns the outcomes that a node still lists. A two-phase coordinator lists none.
func outcomesOf(n engine.Node) bank.Outcomes {
	switch n := n.(type) {
	case bank.Participant:
		return n.Kept().Known
	case interface{ Settled() bank.Outcomes }:
		return n.Settled()
	}
	return nil
}

// requestOf returns the operation whose command or request an event handles.
func requestOf(run *sim.Recording, e *sim.Event) engine.OpID {
	body, _, _ := run.Head().Table().Load(run.Trace().Bytes(e.Off, e.Len))
	if m, ok := body.(bank.TransferRequest); ok {
		return m.Op
	}
	return e.Op
}
