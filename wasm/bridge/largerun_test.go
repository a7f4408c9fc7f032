package bridge_test

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/mapreduce"
	"quorumlab/wasm/bridge"
)

func TestALargeClustersRunIsReportedFromItsFirstEvent(t *testing.T) {
	p := &page{t, bridge.New([]*engine.Protocol{&mapreduce.Protocol})}
	if r := p.open("cluster mapreduce worker=1000\n"); r.Keep != 0 || len(r.Events) != r.Count {
		t.Errorf("expected all %d events from the first on, got %d after event %d", r.Count, len(r.Events), r.Keep)
	}
}
