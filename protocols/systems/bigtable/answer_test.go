package bigtable

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Kill a tablet server", Verdict: engine.Good, Title: "s3 rebuilt the memtable from the commit log"},
		{Incidents: "Kill the master; Kill a tablet server", Verdict: engine.Degraded, Title: "no server is serving tablet “before m”"},
		{Incidents: "Kill Chubby", Verdict: engine.Degraded, Title: "Without Chubby"},
	})
	stagetest.CheckCount(t, rec, "Cells replayed", func(s *engine.Snapshot) (n int) {
		for _, m := range s.Past.Handled(Files{}) {
			if f := m.Value.(Files); isUserTablet(f.Tablet.Name) {
				n += len(f.Records)
			}
		}
		return n
	})
}
