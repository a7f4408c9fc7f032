package multileader

import "quorumlab/protocols/engine"

// Params are the settings of a cluster line.
type Params struct {
	Registers string          `help:"how concurrent writes to a register are resolved: last write wins (lww), or both are kept as siblings" oneof:"lww siblings" alias:"allow_mult:true=siblings,false=lww last_write_wins:true=lww"`
	Stamps    string          `help:"source of last-write-wins timestamps: the leader’s clock, a hybrid logical clock, or arbitrary values for the model checker (chosen)" oneof:"clock hybrid chosen" alias:"timestamps"`
	Sets      string          `help:"how sets merge: a remove cancels only the adds it has seen (observed), the latest add or remove wins (lww), or concurrent versions are combined (union)" oneof:"observed lww union"`
	Merge     engine.Duration `help:"delay before a change is sent to the other leaders, and between retransmissions (our default)" min:"1ms" max:"1h"`
	Retry     engine.Duration `help:"how long a client waits before it retries, up to 5 attempts in total; 0ms waits forever (our default)" min:"0ms" max:"1h"`

	AddsUp        bool `mistake:"merging counters adds the per-leader counts instead of taking their maximum" alias:"sums-on-merge"`
	ArrivalWins   bool `mistake:"when timestamps tie, each leader keeps the write that it saw first"`
	RemovesByName bool `mistake:"a remove cancels every add of an item, including adds that it has not seen" alias:"removes-unobserved"`
}

// Parameter values.
const (
	lww      = "lww"
	siblings = "siblings"

	clock  = "clock"
	hybrid = "hybrid"
	chosen = "chosen"

	observed = "observed"
	union    = "union"
)

func defaults() Params {
	return Params{Registers: lww, Stamps: clock, Sets: observed, Merge: 100 * engine.Millisecond, Retry: engine.Second}
}
