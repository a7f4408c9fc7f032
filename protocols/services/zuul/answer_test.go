package zuul

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		for _, x := range engine.Each[*gateway](&s.Global) {
			n += x.refused
		}
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Slow /pictures", Verdict: engine.Broken, Says: "/pictures fills the gateway, so 100% of /checkout"},
		{Settings: "max-connections=20", Incidents: "Slow /pictures", Verdict: engine.Degraded, Says: "/checkout keeps working"},
	}, func(r *stagetest.Run) { r.Expect("Shed (429)", count(&r.Snapshot)) })
}
