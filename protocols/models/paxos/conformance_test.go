package paxos

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Reconfigures(), enginetest.Recovers(recovery()), enginetest.Goals("learned"), enginetest.Params(defaults(), explored()))
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", func(name string) *engine.Protocol {
		if name == Protocol.Name {
			return &Protocol
		}
		return nil
	})
}

// recovery allows a restarted server two ballots to learn the chosen value again.
func recovery() enginetest.Recovery {
	return enginetest.Recovery{
		Scenario: "cluster paxos seed=1\nload n1,n2,n3 propose value=v% every=200ms\nrun 2s",
		Within:   2 * 400 * engine.Millisecond, // the longest retry timeout
		Window:   2 * engine.Second,
	}
}
