package bigtable

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Kill a tablet server", Verdict: engine.Good, Title: "The memtable died with s2, but s3 rebuilt it from the commit log"},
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

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "isolate s3 + pause c1 for=1s", Verdict: engine.Good, Says: "each is logged in GFS", Blames: "isolate s3"},
		{Incidents: "pause g1 + command s2 major", Verdict: engine.Degraded,
			Says: "can't log new ones in GFS", Blames: "pause g1"},
		{Incidents: "isolate k1", Verdict: engine.Degraded, Says: "Without Chubby", Blames: "isolate k1"},
		{Incidents: "crash g1; restart g1", Verdict: engine.Good, Says: "requests succeed again", Blames: "restart g1"},
		{Incidents: "lose g1", Verdict: engine.Broken, Says: "lost with a disk", Blames: "lose g1"},
		{Incidents: "pause s2 for=6s", Verdict: engine.Broken, Says: "1 write was logged more than once", Blames: "pause s2"},
		{Incidents: "crash c1 + crash c2", Verdict: engine.Good, Says: "Every client has stopped"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 6, func(r *stagetest.Run) {
		r.ExpectSlowest("Longest wait", slices.DeleteFunc(stagetest.Ops[any](r), func(op sim.Op) bool { return op.Client.Letter() != 'c' }))
		r.CheckOwnCard()
	})
}
