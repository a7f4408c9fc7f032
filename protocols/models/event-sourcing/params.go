package eventsourcing

import "quorumlab/protocols/engine"

// Params are the settings of a cluster line.
type Params struct {
	SnapshotEvery int             `help:"number of events between snapshots; 0 means only on the snapshot command" min:"0" max:"10000"`
	Push          engine.Duration `help:"how long the store waits before it pushes new events to subscribers (not an EventStoreDB setting)" min:"0ms" max:"1h"`
	Retry         engine.Duration `help:"how long a node waits for a response before it retries (our default)" min:"1ms" max:"1h"`
	Expected      bool            `help:"optimistic concurrency control: an append carries an expected version and is rejected if the log is at another" alias:"expected-version"`
	Names         string          `help:"the event ID of a retried append: the original one, so that the store can deduplicate it (kept), or a new one" oneof:"kept new" alias:"event-ids"`

	CheckpointApart bool `mistake:"a projection saves its read model and its checkpoint in two separate writes" alias:"non-atomic-checkpoint"`
	CountsTwice     bool `mistake:"a projection applies a redelivered event again"`
	EditsHistory    bool `mistake:"a correction modifies the original event instead of appending a new one"`
	ForgetsVersion  bool `mistake:"a snapshot does not record the version that it covers"`
}

// Values of Params.Names.
const (
	keptNames = "kept"
	newNames  = "new"
)

func defaults() Params {
	return Params{Push: 10 * engine.Millisecond, Retry: engine.Second, Expected: true, Names: keptNames}
}
