package generals

import (
	"fmt"
	"math"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
)

func TestConformance(t *testing.T) {
	quick := Params{Messages: 2, Messengers: 3, Dawn: 100 * engine.Millisecond}
	enginetest.Run(t, &Protocol, enginetest.Params(defaults(), quick), enginetest.Reconfigures(), enginetest.Recovers(enginetest.Recovery{
		Scenario: "cluster generals dawn=200ms seed=1\nload n1 attack every=500ms\nrun 2s\n",
		Within:   2 * engine.Second,
		Blocks: func(o enginetest.Outage, _ string) string {
			if o.Returned {
				return ""
			}
			return "without an acknowledgment, the initiator calls off every attack"
		},
	}))
}

func TestScenarios(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

func TestTheSearchFindsALoneAttackerForEveryLength(t *testing.T) {
	for k := 1; k <= 99; k++ {
		p := explored()
		p.Messages = k
		s, err := search.New(&Protocol, search.Options{Params: p, Workers: 1})
		if err != nil {
			t.Fatal(err)
		}
		s.Run(t.Context())
		v := s.Result().Violation
		if v == nil || v.Name != "agreement" || len(v.Moves) != k+1 {
			t.Fatalf("messages=%d: got %+v, want a lone attack in %d steps", k, v, k+1)
		}
		if _, err := s.Replay(); err != nil {
			t.Fatalf("messages=%d: %v", k, err)
		}
	}
}

func TestOnlyLosingTheLastMessageCausesALoneAttack(t *testing.T) {
	for k := 1; k <= 6; k++ {
		for lost := 1; lost <= k; lost++ {
			sender, lone := 2-lost%2, 0
			if lost == k {
				lone = 1
			}
			runtest.Passes(t, &Protocol, fmt.Sprintf("cluster generals messages=%d latency=10ms\ncommand n1 attack\nat %dms drop n%d.%d\nrun 6s\n"+
				"expect attacks = %d\nexpect lone-attacks n%d = %[5]d\nexpect violations = %[5]d\n", k, 10*lost-5, sender, (lost+1)/2, lone, sender))
		}
	}
}

func TestEachMessengerMultipliesTheRiskByTheLossRate(t *testing.T) {
	const plans = 2000
	for _, m := range []int{1, 2, 4} {
		run := runtest.Passes(t, &Protocol, fmt.Sprintf("cluster generals messages=1 messengers=%d dawn=50ms latency=10ms loss=50%% seed=1\n"+
			"load n1 attack every=100ms count=%d\nrun 201s\nexpect attacks n1 = %[2]d\n", m, plans))
		g := run.Main().Recording().Head().Global()
		_, lone := loneAttacker(g)
		if joined := g.Nodes[1].(*general).attacks; lone != plans-joined {
			t.Errorf("messengers=%d: %d lone attacks, but n2 joined %d of %d", m, lone, joined, plans)
		}
		p := math.Pow(0.5, float64(m))
		if want, deviation := plans*p, math.Sqrt(plans*p*(1-p)); math.Abs(float64(lone)-want) > 4*deviation {
			t.Errorf("messengers=%d: %d lone attacks, want about %.0f", m, lone, want)
		}
	}
}

func TestTheStageShowsTheUnacknowledgedMessageAndTheLoneAttack(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/last-captured.txt", 100*engine.Millisecond)
	stagetest.Shows(t, s, "n1", "plan 1 sent 1[committed] got 2[committed] sent 3[doubt]")
	stagetest.Shows(t, s, "@battlefield", "message 3 to n2 missing[undone]", "n1 attacks? yes, alone[lost]")
}

func TestCommandsBeforeDawnShareOnePlan(t *testing.T) {
	runtest.Passes(t, &Protocol, "cluster generals dawn=100ms\ncommand n1 attack\nat 50ms command n1 attack\nrun 60ms\nexpect open = 0\nrun 1s\nexpect attacks = 1\n")
}

func TestAThirdGeneralIsRefused(t *testing.T) {
	runtest.RefusesToAdd(t, &Protocol, "initiator", "responder")
}

func TestAReusedPlanNumberIsNotToldAsALateMessage(t *testing.T) {
	const text = "cluster generals dawn=1s latency=10ms\ncommand n1 attack\nat 2s command n1 attack\n" +
		"at 4s crash n1\nat 5s restart n1\nat 6s command n1 attack\nrun 500ms\n"
	scenariotest.Says(t, &Protocol, text, "n2 ignores message 1: it belongs to plan 1, which n2 considers over.")
}
