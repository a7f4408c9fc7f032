package atlas

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestStageChartsErrorsAndShowsTheAlert(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster atlas instance=2 step=10s work=1ms seed=1\n"+
		"command e1 rule name,requestsPerSecond,:eq,status,500,:eq,:and,:sum,1,:gt\ncommand i1 fail\nload c1 get every=100ms\nrun 61s")
	stagetest.Shows(t, s, "@dashboard", "requestsPerSecond 10/s", "status=200 5", "status=500 5")
	stagetest.Shows(t, s, "e1", "Alerts firing", "requestsPerSecond[undone]")
	stagetest.Shows(t, s, "i1", "Instance returns 500")
	bars := stagetest.Card(t, s, "@dashboard").Widgets[0].Buckets
	if got, want := bars[len(bars)-1], (engine.Bucket{Succeeded: 50, Failed: 50}); got != want {
		t.Errorf("the last bar is %v; expected %v", got, want)
	}
}
