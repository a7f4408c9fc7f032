package tickets

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Reconfigures(), enginetest.Recovers(enginetest.Recovery{
		Scenario: "cluster tickets client=2 tickets=48 seed=1\nload c1,c2 buy every=2s\nrun 2s",
		Within:   3 * Protocol.Params.(Params).Retry,
		Blocks: func(o enginetest.Outage, _ string) string {
			if o.Role == "office" && !o.Returned {
				return "there is only one ticket office"
			}
			return ""
		},
	}))
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", func(name string) *engine.Protocol {
		if name == Protocol.Name {
			return &Protocol
		}
		return nil
	})
}
