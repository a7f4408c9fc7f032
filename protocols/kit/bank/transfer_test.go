package bank_test

import (
	"fmt"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
	"quorumlab/protocols/models/threephase"
	"quorumlab/protocols/models/twophase"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
)

// Whenever the coordinator crashes, and whatever becomes of its last write, a client's transfer moves the money once if it is told
// "committed", and otherwise not at all.
func TestARetriedTransferGetsItsTrueOutcome(t *testing.T) {
	for _, p := range []*engine.Protocol{&twophase.Protocol, &threephase.Protocol} {
		outcomes := map[bool]int{}
		for ms := 0; ms < 90; ms += 3 {
			for _, disk := range []string{"lost", "kept", "torn"} {
				text := fmt.Sprintf("cluster %s fsync=3ms latency=10ms\ncommand c1 transfer from=n2.alice to=n3.bob amount=40\nrun %dms\n"+
					"hold to=c1\ncrash n1 disk=%s\nrun 1s\ndrop held\nrelease\nrestart n1\nrun 2s\n", p.Name, ms, disk)
				script, err := scenario.Parse(text, scenariotest.Only(p))
				if err != nil {
					t.Fatal(err)
				}
				res, err := scenario.Run(script)
				if err != nil {
					t.Fatal(err)
				}
				w := res.Main().Recording().Head()
				op := w.Ops()[0]
				bob, _ := engine.Find[bank.Participant](w.Global(), engine.ID('n', 3))
				outcomes[op.Succeeded()]++
				if got := bob.Kept().Account("bob").Amount; op.Open() || got != map[bool]int64{true: 140, false: 100}[op.Succeeded()] {
					t.Errorf("the client got %v, and bob has %d after\n%s", op.Out, got, text)
				}
			}
		}
		if len(outcomes) != 2 {
			t.Errorf("%s: expected both outcomes, got %v", p.Name, outcomes)
		}
	}
}

func TestTransfersReverseByTheirNumber(t *testing.T) {
	account := func(n int, name string) bank.Account { return bank.Account{Node: engine.ID('n', n), Name: name} }
	transfer := bank.Transfer{From: account(2, "a"), To: []bank.Account{account(3, "b"), account(4, "c")}, Amount: 10, ReverseEvery: 2}
	const there, back = "10 from n2.a to each of n3.b and n4.c", "10 from each of n3.b and n4.c to n2.a"
	for i, want := range []string{there, there, back, back, there} {
		if b, _ := bank.BeginOf(engine.OpID(i+1), transfer); bank.MovesInWords(b.Changes()) != want {
			t.Errorf("%s moves %s, want %s", b.Tx, bank.MovesInWords(b.Changes()), want)
		}
	}
}
