package paxos

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/sim"
)

func TestDecideActions(t *testing.T) {
	scenariotest.Folder(t, "testdata/*.txt", func(string) *engine.Protocol { return &Protocol })
}

// decided runs a scenario with decide actions after its cluster line, until it ends or violates an invariant.
func decided(t *testing.T, text, decisions string) *sim.Recording {
	t.Helper()
	text = strings.Replace(text, "\n", "\n"+decisions+"\n", 1)
	script, err := scenario.Parse(text, func(string) *engine.Protocol { return &Protocol })
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	live, err := script.Play()
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	rec := live.Runner().Recording()
	for live.Playing() && rec.Head().Ending() == nil {
		live.Step(sim.Position{At: engine.Time(engine.Second) * 60})
	}
	return rec
}

func TestTheEndCardExplainsDecisions(t *testing.T) {
	contest, twoValues := cast(overtaken+rivalFinishes, n1, n2, n3), "Both sushi and pizza were chosen"
	for _, c := range []struct{ text, decisions, title, reason string }{
		{contest, "", "The value sushi wins: its higher ballot kept pizza from being chosen", "n2's promise reports sushi from ballot 2, so n1 must propose sushi too"},
		{contest, "decide n1 value own about=4", twoValues, "n1 ignores the sushi that n2 reports, and proposes pizza"},
		{contest, "decide n2 promise conceal about=4", twoValues, "n2 promises ballot 4, but does not report that it accepted sushi"},
		{contest, "decide n3 accept accept about=1", "Both pizza and sushi were chosen", "n3 accepts ballot 1, although it had promised ballot 2"},
		{cast(overtaken+rivalCrashes, n1, n2, n3), "decide n3 accept accept about=1", "The value pizza is chosen, but n3 broke a safety rule",
			"n3 accepts ballot 1, although it had promised ballot 2"},
		{"cluster paxos" + timing + "command n1 propose value=pizza\nrun 50ms\n", "decide n2 promise reject",
			"No value is chosen yet; the highest ballot is n1's", "n2 chooses to reject ballot 1"},
		{"cluster paxos" + timing + "crash n3\ncommand n1 propose value=pizza\nrun 550ms\n", "decide n1 value wait\ndecide n1 value wait",
			"No value is chosen yet; the highest ballot is n1's", "n1 has enough promises, but chooses to wait"},
	} {
		a := stagetest.Answer(decided(t, c.text, c.decisions))
		var reasons []string
		for _, r := range a.Why {
			reasons = append(reasons, strings.TrimSuffix(r.Text, "."))
		}
		if a.Title != c.title || !slices.Contains(reasons, c.reason) || len(reasons) > 4 {
			t.Errorf("%s: %q because %q", c.decisions, a.Title, reasons)
		}
	}
}

func TestTheStageDoesNotCallARejectionAPreemption(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster paxos"+timing+"decide n2 promise reject\ncommand n1 propose value=pizza\nrun 50ms\n")
	stagetest.Shows(t, s, "n1/proposer", "Ballot 1 was rejected; backs off")
	stagetest.Shows(t, s, tableEnd, "ballot 1 [missing] [missing] [missing] rejected")
}

func TestAcceptingALowerBallotKeepsThePromiseAndTheTable(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster paxos server=5 learn=proposer"+timing+`hold from=n1 kind=Accept
command n1 propose value=pizza
run 50ms
partition n1 | n2
command n2 propose value=sushi
run 50ms
decide n3 accept accept about=1
release
run 50ms
crash n3
`)
	stagetest.Shows(t, s, "n3", "promised 2[outlined]", "pizza in ballot 1[committed]")
	stagetest.Shows(t, s, tableEnd, "ballot 2 [missing] sushi[committed] sushi[committed] sushi[committed] sushi[committed] sushi is chosen 4 of 5")
}

// Any option can be picked in any state. Two values are chosen only after a breach, and promising a lower ballot is not one.
func TestRandomDecisions(t *testing.T) {
	violations := 0
	for seed := range 300 {
		random, servers := rand.New(rand.NewPCG(uint64(seed), 0)), []int{1, 3, 3, 4, 5}[seed%5]
		text := fmt.Sprintf("cluster paxos server=%d learn=proposer latency=1ms..150ms loss=10%% dup=10%% seed=%d\n", servers, seed+1)
		var lines []string
		for i := 1; i <= servers; i++ {
			text += fmt.Sprintf("command n%d propose value=v%d\nrun %dms\n", i, i, 1+random.IntN(200))
			for range 12 {
				d := Protocol.Decisions[random.IntN(len(Protocol.Decisions))]
				if o := d.Options[random.IntN(len(d.Options))].Name; seed%2 == 0 || o != optionConceal && o != optionOwn && o != optionAccept {
					lines = append(lines, fmt.Sprintf("decide n%d %s %s", i, d.Name, o))
				}
			}
		}
		rec := decided(t, text+"run 3s\n", strings.Join(lines, "\n"))
		a := stagetest.Answer(rec)
		engine.DrawScene(&Protocol, &a.Snapshot)
		h, e := historyOf(&a.Snapshot), rec.Head().Ending()
		if e != nil {
			violations++
		}
		if seed%2 == 1 && len(h.breaches) > 0 || e != nil && (e.Name != "agreement" || len(h.breaches) == 0) || (e != nil) != (a.Verdict == engine.Broken) {
			t.Fatalf("seed %d ends with %+v after %d breaches: %s", seed, e, len(h.breaches), a.Title)
		}
	}
	if violations == 0 {
		t.Error("no run chose two values")
	}
}
