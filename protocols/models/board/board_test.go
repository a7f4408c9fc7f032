package board

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
)

func byClock() Params {
	p := Protocol.Params.(Params)
	p.Stamps = physicalClock
	return p
}

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Reconfigures(), enginetest.Recovers(recovery()), enginetest.Goals("agree"), enginetest.Params(Protocol.Params, byClock()))
}

func TestNoReplyPrecedesItsPostWhenAllMessagesCarryTimestamps(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{})
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", func(name string) *engine.Protocol {
		if name == Protocol.Name {
			return &Protocol
		}
		return nil
	})
}

func TestPostsWithEqualTimestampsHaveTheSameOrderOnAllServers(t *testing.T) {
	for _, seed := range "12345" { // the posts replicate in either order
		scenariotest.Says(t, &Protocol, "cluster board nodes=2 client=4 stamps=clock seed="+string(seed)+
			"\npause n1\ncommand c1 write\ncommand c3 write\nrun 100ms\nresume n1\nrun 1s\nexpect agree\n", "ok  expect agree")
	}
}

// recovery tries pauses, the only fault that the assumptions allow. There are no timeouts.
func recovery() enginetest.Recovery {
	return enginetest.Recovery{
		Scenario: "cluster board seed=1\nload c1,c2 write think=200ms\nrun 1s",
		Within:   engine.Second,
		Window:   3 * engine.Second,
		Blocks: func(o enginetest.Outage, client string) string {
			if o.Role == "server" && !o.Returned && client[1:] == o.Node.String()[1:] {
				return "a client writes only at its own server"
			}
			return ""
		},
	}
}
