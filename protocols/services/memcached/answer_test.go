package memcached

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		for _, x := range engine.Each[*server](&s.Global) {
			n += x.stats.Evictions
		}
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Delete the hot key", Verdict: engine.Degraded, Says: "10 reads miss the key “home”"},
		{Settings: "leases=true", Incidents: "Delete the hot key", Verdict: engine.Good, Says: "1 query for “home”, while 9 reads wait"},
		{Incidents: "Scan cold keys", Verdict: engine.Good, Says: "56 items, but not the hot key home"},
		{Incidents: "Kill a server", Verdict: engine.Degraded, Says: "Every read of n1's keys"},
	}, func(r *stagetest.Run) { r.Expect("Evictions", count(&r.Snapshot)) })
}
