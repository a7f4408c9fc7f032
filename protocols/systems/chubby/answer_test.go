package chubby

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "checks=newest", Incidents: "Pause the holder", Verdict: engine.Good, Title: "c1 tried to write under a lost lock, and s1 rejected it"},
		{Incidents: "Pause the holder", Verdict: engine.Broken, Title: "c1 wrote under a lost lock"},
		{Idle: engine.Second, Incidents: "Pause the holder", Verdict: engine.Broken, Title: "c1 wrote under a lost lock"},
		{Settings: "lock-delay=1m", Incidents: "Kill the holder", Verdict: engine.Degraded, Title: "lock-delay"},
		{Incidents: "Kill the whole cell", Verdict: engine.Degraded, Title: "Without a master"},
	})
	stagetest.CheckCount(t, rec, "Writes fenced", func(s *engine.Snapshot) (n int) {
		for _, f := range engine.Each[*server](s.Running) {
			n += f.Stale
		}
		return n
	})
}
