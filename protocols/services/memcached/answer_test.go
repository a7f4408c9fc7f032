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
	stagetest.CheckEndings(t, &Protocol, "Evictions", count,
		stagetest.Ending{Incidents: "Delete the hot key", Verdict: engine.Degraded, Says: "10 reads miss the key “home”"},
		stagetest.Ending{Settings: "leases=true", Incidents: "Delete the hot key", Verdict: engine.Good, Says: "1 query for “home”, while 9 reads wait"},
		stagetest.Ending{Incidents: "Scan cold keys", Verdict: engine.Good, Says: "56 items, but not the hot key home"},
		stagetest.Ending{Incidents: "Kill a server", Verdict: engine.Degraded, Says: "Every read of n1's keys"},
	)
}
