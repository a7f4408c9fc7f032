package gfs

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Cut a replica's link", Verdict: engine.Broken, Title: "Record 4 was appended once"},
		{Idle: 6 * engine.Second, Incidents: "Cut a replica's link", Verdict: engine.Broken, Title: "more than once"},
		{Settings: "attempts=1", Idle: 6 * engine.Second, Incidents: "Cut a replica's link; Repair everything", Verdict: engine.Good, Title: "Operations succeed"},
		{Idle: 85 * engine.Second, Incidents: "Cut a replica's link", Verdict: engine.Broken, Title: "more than once"},
		{Incidents: "Kill the primary", Verdict: engine.Degraded, Title: "Clients waited up to 12.12 s"},
		{Incidents: "Kill the primary; Re-replicate", Verdict: engine.Good, Title: "cloned 1 chunk"},
	})
	stagetest.CheckCount(t, rec, "Failed operations", func(s *engine.Snapshot) int {
		return s.History.Totals(0).Failed
	})
}

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "isolate m1; isolate s3", Verdict: engine.Degraded, Says: "Without the master", Blames: "isolate m1"},
		{Incidents: "cut s1 s3 + pause s4 for=1s", Verdict: engine.Broken, Says: "more than once", Blames: "cut s1 s3"},
		{Incidents: "crash s1 + pause s4 for=100ms", Verdict: engine.Degraded, Says: "can write again", Blames: "crash s1"},
		{Incidents: "isolate c1", Verdict: engine.Degraded, Says: "It can't reach the master", Blames: "isolate c1"},
		{Settings: "lease=1m", Incidents: "crash s1", Verdict: engine.Degraded, Says: "until s1's lease has expired", Blames: "crash s1"},
		{Incidents: "crash m1; restart m1", Verdict: engine.Good, Says: "requests succeed again", Blames: "restart m1"},
		{Incidents: "lose m1", Verdict: engine.Broken, Says: "Only the master's disk", Blames: "lose m1"},
		{Incidents: "crash c1", Verdict: engine.Good, Says: "Every client has stopped"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		r.Expect("Failed operations", stagetest.Count(stagetest.Ops[any](r), stagetest.Failed))
		r.ExpectSlowest("Longest wait", stagetest.Ops[any](r))
		short := 0 // by what the chunkservers store, and not by what the master has heard
		m, _ := engine.Find[*master](&r.Global, engine.ID('m', 1))
		for k, chunk := range m.chunks {
			replicas := 0
			for _, s := range engine.Each[*chunkserver](r.Running) {
				if k < len(s.chunks) && s.chunks[k].Version >= chunk.Version {
					replicas++
				}
			}
			if chunk.Version > 0 && replicas < min(m.Params.Replicas, len(r.OfRole("chunkserver"))) {
				short++
			}
		}
		if r.Settled && !r.Impaired {
			r.Expect("Under-replicated", short)
		}
		r.CheckOwnCard()
	})
}
