package multipaxos

// Server commands.
type (
	// Propose proposes a value for the next free slot. It completes when the leader learns that the value is chosen. It is refused if the
	// server is not the leader or another value is chosen for the slot. If the leader steps down first, the outcome is unknown.
	Propose struct {
		Value string `min:"1" max:"64" help:"the value to propose" required:"true"`
	}
	// Campaign starts a ballot immediately, as if the election timer had fired.
	Campaign struct{}
)

// Command results.
type (
	Done    struct{}
	Refused struct{ Why string }
	// LeadershipLost ends a proposal whose leader stepped down. The next leader may still get the value chosen.
	LeadershipLost struct{}
)

func (Done) Text() string      { return "done" }
func (r Refused) Text() string { return reason(r.Why) }

// Refuses marks the result as a rejection.
func (Refused) Refuses() {}

// Text gives the reason.
func (LeadershipLost) Text() string { return "it lost leadership, so the outcome is unknown" }

// Unsure marks the outcome as unknown.
func (LeadershipLost) Unsure() {}

// reason returns the display text for a Refused.Why. The stored strings are part of run hashes, so they cannot change.
func reason(why string) string {
	switch why {
	case "it leads already":
		return "it is already the leader"
	case "it is no member of the cluster":
		return "it is not a cluster member"
	case "another value is chosen in its slot":
		return "another value was chosen for its slot"
	}
	return why
}
