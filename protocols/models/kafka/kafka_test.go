package kafka

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
)

var find = scenariotest.Only(&Protocol)

// configurations returns the parameter sets for random runs, with short timeouts.
func configurations() (configs []any) {
	for _, change := range []func(p *Params){
		func(*Params) {},
		func(p *Params) { p.MinInsyncReplicas, p.ELR = 2, true },
		func(p *Params) { p.Partitions, p.Replication, p.Linger, p.Commit = 4, 2, 0, commitAfter },
		func(p *Params) {
			p.Partitions, p.Assignor, p.Commit, p.AutoOffsetReset = 3, bySticky, commitBefore, resetEarliest
		},
		func(p *Params) { p.Acks, p.Unclean = acksLeader, true },
		func(p *Params) { p.Acks, p.EnableIdempotence = acksNone, false },
	} {
		p := defaults()
		p.BrokerSession, p.BrokerHeartbeat, p.ReplicaLagMax, p.RequestTimeout = engine.Second, 200*engine.Millisecond, 2*engine.Second, 2*engine.Second
		p.Session, p.Heartbeat, p.InitialRebalanceDelay, p.MetadataMaxAge, p.AutoCommitInterval = 2*engine.Second, 300*engine.Millisecond, 300*engine.Millisecond, engine.Second, engine.Second
		p.MaxPollInterval, p.LeaderImbalanceCheck = 2*engine.Second, 3*engine.Second
		change(&p)
		configs = append(configs, p)
	}
	return configs
}

func randomCommand(r *engine.Rand, to engine.NodeID, _ []engine.NodeID) any {
	switch {
	case to.Letter() == 'k':
		return Partitions{Count: 1 + r.IntN(8)}
	case to.Letter() == 'g' && r.IntN(2) == 0:
		return Stall{For: engine.Duration(1+r.IntN(3000)) * engine.Millisecond}
	}
	return nil
}

// A broker that shuts down just before the faults end stays down, so this test requires a leader and omits the shutdown command.
func TestConformance(t *testing.T) {
	p := Protocol
	p.Roles = slices.Clone(p.Roles)
	p.Roles[1].Commands = nil
	enginetest.Run(t, &p, enginetest.Params(configurations()...), enginetest.Goals("leader"), enginetest.Draw(randomCommand), enginetest.Reconfigures(),
		enginetest.Recovers(recovery("commit=auto")), enginetest.Recovers(recovery("commit=after min-insync-replicas=2 elr=true")))
}

func TestConformanceWithShutdowns(t *testing.T) {
	configs := configurations()
	for i := range configs {
		p := configs[i].(Params)
		p.DeliveryTimeout = 20 * engine.Second // so that every send returns, even if no broker is left
		configs[i] = p
	}
	enginetest.Run(t, &Protocol, enginetest.Params(configs...), enginetest.Draw(randomCommand), enginetest.Reconfigures())
}

// recovery runs a producer and two consumers on three partitions, with short timeouts.
func recovery(params string) enginetest.Recovery {
	const requestTimeout, session, heartbeat, retry = 2 * engine.Second, 2 * engine.Second, 300 * engine.Millisecond, engine.Second
	return enginetest.Recovery{
		ShortPartitions: true,

		Scenario: "cluster kafka partitions=3 consumer=2 broker-session=1s broker-heartbeat=250ms replica-lag-max=2s request-timeout=2s session=2s " +
			"heartbeat=300ms initial-rebalance-delay=300ms auto-commit-interval=1s seed=1 " + params + "\nload c1 send m% key=k% every=100ms\nrun 2s",
		// A request times out, the next lookup may go to the failed broker, and the group may have to rebalance.
		Within:   requestTimeout + 2*retry + session + 2*heartbeat,
		Window:   3 * engine.Second,
		Progress: []string{"worked"},
		Blocks: func(o enginetest.Outage, client string) string {
			if o.Role == "producer" && !o.Returned && client == "worked" {
				return "without the only producer there is nothing to consume"
			}
			return ""
		},
	}
}

func TestScenariosRunAsTheySay(t *testing.T) { scenariotest.Folder(t, "scenarios/*.txt", find) }

func TestNoOrderOfOneRecordWithTwoExpiredSessionsViolatesAnInvariant(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{})
}

func TestNoOrderOfOneRecordWithACrashAndAnExpiredSessionViolatesAnInvariant(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{Faults: &engine.Faults{Crashes: 1, Timeouts: 1}})
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster kafka partitions=0", "line 1, column 15: cluster: partitions: expected at least 1, not 0"},
		{"cluster kafka partitions=101", "line 1, column 15: cluster: partitions: expected at most 100, not 101"},
		{"cluster kafka min-insync-replicas=10", "line 1, column 15: cluster: min-insync-replicas: expected at most 9, not 10"},
		{"cluster kafka acks=2", "line 1, column 15: cluster: acks: expected one of 0, 1 or all, not 2"},
		{"cluster kafka broker-session=9", "line 1, column 15: cluster: broker-session: expected a duration such as 50ms or 3s, not \"9\""},
		{"cluster kafka isr=2", "line 1, column 15: cluster: "},
		{"cluster kafka\ncommand c1 send", "line 2"},
		{"cluster kafka\ncommand c1 send m1 to=n2", "line 2, column 20: command: send: "},
		{"cluster kafka assignor=fair", "line 1, column 15: cluster: assignor: expected one of range, roundrobin or sticky, not fair"},
		{"cluster kafka consumer=21", "line 1, column 15: cluster: consumer: expected "},
		{"cluster kafka consumer=1\ncommand g1 stall for=2h", "line 2, column 18: command: stall: for: expected at most 1h, not 2h"},
		{"cluster kafka\ncommand k1 partitions count=101", "line 2, column 23: command: partitions: count: expected at most 100, not 101"},
		{"cluster kafka\nexpect hw 100 = 1", "line 2, column 11: expect: hw: partition: expected at most 99, not 100"},
	} {
		if _, err := scenario.Parse(c.text, find); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}
