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

func TestCardsAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "leases=true", Incidents: "Pause a server + Delete the hot key", Verdict: engine.Degraded,
			Says: "wait for a lease that no client is using", Blames: "pause n1"},
		{Incidents: "isolate n2 + Scan cold keys", Verdict: engine.Degraded, Says: "Every read of n2's keys", Blames: "isolate n2"},
		{Incidents: "crash n1 + pause n2 for=3s + restart n1", Verdict: engine.Degraded,
			Says: "8 reads miss the key “home”", Blames: "crash n1"},
		{Incidents: "crash n1 + restart n1; pause n2 for=3s", Verdict: engine.Good, Says: "got no response from n2", Blames: "pause n2"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 10, func(r *stagetest.Run) {
		// A query takes a fixed time, so its end tells when it began.
		queries, since := 0, r.Now-engine.Time(5*engine.Second)
		for _, c := range engine.Each[*client](r.Running) {
			queries += c.recomputing("")
		}
		queries += stagetest.Count(r.Past.Handled(recomputed{}), func(m engine.Moment) bool {
			return m.At-engine.Time(r.Params.(Params).Recompute.Draw(new(engine.Rand))) > since
		})
		r.Expect("Database queries", queries)
		if !r.Past.Actions().First(engine.Is("restart")).Happened() { // which resets a server's statistics
			evictions := 0
			for _, s := range engine.Each[*server](&r.Global) {
				evictions += s.stats.Evictions
			}
			r.Expect("Evictions", evictions)
		}
		const latency = engine.Time(5 * engine.Millisecond)
		hits := stagetest.Count(r.Past.Handled(CacheResponse{}), func(m engine.Moment) bool {
			return m.At-latency > since && m.Value.(CacheResponse).Status == Hit
		})
		if !r.Past.Actions().First(engine.Is("pause")).Happened() { // a resumed server responds to clients that have stopped waiting
			r.ExpectPercent("Hit rate", hits, hits+queries, 3)
		}
		r.CheckCard()
	})
}
