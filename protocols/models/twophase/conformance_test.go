package twophase

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/kit/bank/banktest"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestConformance(t *testing.T) {
	hasty, byVote, poor := defaults(), defaults(), defaults()
	hasty.Votes, hasty.Doubt, hasty.Resend = 30*engine.Millisecond, 40*engine.Millisecond, 25*engine.Millisecond
	byVote.Opens = byParticipant
	poor.Balance = 3
	enginetest.Run(t, &Protocol, enginetest.Reconfigures(), enginetest.Recovers(recovery()), enginetest.Goals("settled"), enginetest.Params(defaults(), hasty, byVote, poor), enginetest.Draw(banktest.Contended))
}

func TestScenariosSayWhatStandsBelowThem(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", func(name string) *engine.Protocol {
		if name == Protocol.Name {
			return &Protocol
		}
		return nil
	})
}

// recovery begins each outage while both participants are prepared.
func recovery() enginetest.Recovery {
	return enginetest.Recovery{
		Scenario: "cluster twophase nodes=3 client=1 balance=1000 seed=1\nload n1 begin from=n2.alice to=n3.bob amount=1 every=1s\n" +
			"run 500ms\nload c1 read account=n2.alice every=1s\nrun 520ms",
		Within: 2 * (defaults().Doubt + defaults().Retry),
		Window: 3 * engine.Second,
		Blocks: func(o enginetest.Outage, client string) string {
			switch {
			case o.Returned:
			case client == "n1" && o.Role == "participant":
				return "a transaction needs the vote of every participant"
			case client == "c1" && o.Node.String() == "n2":
				return "an account is kept by one participant only"
			case client == "c1" && o.Role == "coordinator":
				return "prepared participants keep their locks until the coordinator is back"
			}
			return ""
		},
	}
}
