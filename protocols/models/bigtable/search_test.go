package bigtable

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/search"
)

func TestNoOrderOfEventsViolatesAnInvariant(t *testing.T) {
	logOnly := Protocol.Explore.Params.(Params)
	logOnly.Memtable = 4
	for name, o := range map[string]search.Options{
		"two writes and two timeouts": {},
		"a write and a crash": {Params: logOnly, Faults: &engine.Faults{Crashes: 1, Timeouts: engine.NoTimeouts},
			Commands: []engine.Asked{{To: engine.ID('c', 1), Event: Write{"a", "x", "1"}}}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Logf("%d states", search.Exhaustive(t, &Protocol, o).Distinct)
		})
	}
}
