package commitstage_test

import (
	"strconv"
	"testing"

	"quorumlab/protocols/engine"
	_ "quorumlab/protocols/enginetest" // for the flags -seeds and -seed
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/kit/bank"
	"quorumlab/protocols/models/threephase"
	"quorumlab/protocols/models/twophase"
)

func TestRandomIncidents(t *testing.T) {
	for _, p := range []*engine.Protocol{&twophase.Protocol, &threephase.Protocol} {
		t.Run(p.Name, func(t *testing.T) {
			stagetest.PlayRandom(t, stagetest.WithMoreFaults(p), 40, stagetest.OnEndCard(checkCard))
		})
	}
}

// doubts returns the transactions that participants are in doubt about, by participant, and the sum of all balances.
func doubts(s *engine.Snapshot) (held map[engine.NodeID]bank.ID, total int64) {
	held = map[engine.NodeID]bank.ID{}
	for id, p := range engine.Each[bank.Participant](&s.Global) {
		total += p.Kept().Sum()
		for _, d := range p.Kept().Doubts {
			held[id] = d.ID
		}
	}
	return held, total
}

func committed(s *engine.Snapshot) (n int) {
	for op := range s.Recent(s.History.Count()) {
		if op.Acknowledged() && engine.KindOf(op.Out) == "Committed" {
			n++
		}
	}
	return n
}

// checkCard compares a card with the participants' locks and balances, and with how the run goes on. Each has one account.
func checkCard(r *stagetest.Run) {
	held, total := doubts(&r.Snapshot)
	r.Expect("In doubt", len(held))
	r.Expect("Locks held", len(held))
	// The invariants don't see a crashed node's log.
	allUp := len(r.Select(func(m engine.Member) bool { return m.Down })) == 0
	if broken := len(r.Violations) > 0; broken != (r.Verdict == engine.Broken) && (broken || allUp) {
		r.Errorf("an invariant is violated: %v", broken)
	}
	if len(held) == 0 {
		r.Expect("Total balance", strconv.FormatInt(total, 10))
	}
	if r.Verdict == engine.Broken {
		return
	}
	later := r.Later(5 * engine.Second)
	if len(later.Violations) > 0 { // a timeout may yet split the decision
		return
	}
	stillHeld, _ := doubts(later)
	blocked := false
	for id, tx := range held {
		blocked = blocked || stillHeld[id] == tx && !r.Member(id).Down && !r.Member(id).Paused
	}
	if says := r.Label == "Blocked"; says && !blocked || blocked && !says && r.Label != "In doubt" {
		r.Errorf("a running participant stays in doubt: %v", blocked)
	}
	progress := committed(later) > committed(&r.Snapshot)
	if progress != (r.Verdict == engine.Good) && r.Label != "Client stopped" {
		r.Errorf("transfers commit when the run goes on: %v", progress)
	}
}
