package sharding

import "quorumlab/protocols/engine"

// Single-key client commands.
type (
	// Put writes a value.
	Put struct {
		Key   string `min:"1" max:"24" help:"key to write" required:"true"`
		Value string `max:"16" help:"value to write; empty by default"`
	}
	// Get reads a value.
	Get struct {
		Key string `min:"1" max:"24" help:"key to read" required:"true"`
	}
)

// Multi-key client commands. A group is a key prefix: acc/ann and acc/bob are in group acc.
type (
	// Sum adds up the values in a group.
	Sum struct {
		Group string `arg:"true" min:"1" max:"16" help:"key prefix: the sum covers every key that starts with this prefix and a slash"`
	}
	// Transfer moves an amount from one key to another.
	Transfer struct {
		From   string `min:"1" max:"24" help:"key to debit" required:"true"`
		To     string `min:"1" max:"24" help:"key to credit, with the same prefix" required:"true"`
		Amount int    `min:"1" max:"1000000" help:"amount to transfer"`
	}
)

// Router commands.
type (
	// Move migrates a range or a slot to another shard.
	Move struct {
		Slot string        `arg:"true" min:"1" max:"24" help:"any key in the range to move, or the slot number with by=slots"`
		To   engine.NodeID `help:"destination shard" required:"true"`
	}
	// Split splits a range in two.
	Split struct {
		At string `min:"1" max:"24" help:"split point, which becomes the first key of the second range" required:"true"`
	}
	// Rebalance redistributes the keys over all shards.
	Rebalance struct{}
)

// Operation results.
type (
	Stored     struct{}
	Value      struct{ Value string } // "" if the key has no value
	Total      struct{ Sum int }
	Done       struct{}
	TryAgain   struct{}             // a conflict; the operation can be retried
	Impossible struct{ Why string } // an invalid operation
)

// Refuses marks the result as a refusal.
func (TryAgain) Refuses() {}

// Refuses marks the result as a refusal.
func (Impossible) Refuses() {}

// Text shows the value.
func (v Value) Text() string { return "value " + valueText(v.Value) }

// Text suggests a retry.
func (TryAgain) Text() string { return "refused: try again" }

// Text gives the reason.
func (r Impossible) Text() string { return "refused: " + r.Why }

// Values of Impossible.Why.
const (
	whyNotOneGroup = "it needs two different keys with the same prefix, such as acc/ann and acc/bob"
	whyBounded     = "keys cannot be rebalanced when loads are bounded"
	whyBoundary    = "that key is already a range boundary"
	whyHashed      = "only ranges and slots can be moved; with this scheme, use rebalance"
)

func valueText(value string) string {
	if value == "" {
		return "nothing"
	}
	return engine.Plain(value)
}
