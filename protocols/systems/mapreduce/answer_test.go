package mapreduce

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "backups=true", Incidents: "Slow down a worker", Verdict: engine.Good, Title: "the longest job took 7.31 s"},
		{Incidents: "Slow down a worker", Verdict: engine.Degraded, Title: "w1, held up the whole job for 8.44 s"},
		{Idle: 4 * engine.Second, Incidents: "Slow down a worker", Verdict: engine.Degraded, Title: "held up the whole job"},
		{Incidents: "Kill a worker", Verdict: engine.Good, Title: "2 tasks ran again"},
	})
	stagetest.CheckCount(t, rec, "Backup tasks", func(s *engine.Snapshot) (n int) {
		for _, m := range s.Past.Sent(Assign{}) {
			if m.Value.(Assign).Backup {
				n++
			}
		}
		return n
	})
}
