package singlecopy

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Reconfigures(), enginetest.Recovers(recovery()), enginetest.Unjudged(), enginetest.Params(Params{Script: "none"}, Params{Script: "put-get"}, Params{Script: "one-writer"})) // with several servers it promises nothing
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", func(name string) *engine.Protocol {
		if name == Protocol.Name {
			return &Protocol
		}
		return nil
	})
}

// recovery tries pauses, the only fault that the assumptions allow. There are no timeouts.
func recovery() enginetest.Recovery {
	return enginetest.Recovery{
		Scenario: "cluster single-copy seed=1\nload c1 put value=v% think=200ms\nload c2 get think=200ms\nrun 1s",
		Within:   engine.Second,
		Window:   3 * engine.Second,
		Blocks: func(o enginetest.Outage, _ string) string {
			if o.Role == "server" && !o.Returned {
				return "there is only one server"
			}
			return ""
		},
	}
}
