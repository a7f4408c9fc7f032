package replication

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// Client commands.
type (
	// Put writes a value.
	Put struct {
		Key   string `max:"16" help:"the key to write" required:"true"`
		Value string `max:"16" help:"the value to write; empty by default"`
	}
	// Get reads a key.
	Get struct {
		Key string        `max:"16" help:"the key to read" required:"true"`
		At  engine.NodeID `optional:"true" help:"the server to read from; by default the reads parameter decides"`
	}
)

// Promote makes a server the leader.
type Promote struct {
	Force bool `help:"promote immediately, even if other servers have more recent records"`
}

// Operation results.
type (
	Done        struct{}
	Value       struct{ Value string } // "" if the key has no value
	SessionLost struct{}               // a failover lost data that the session had seen
	TimedOut    struct{}               // the outcome is unknown
	NoServer    struct{}               // Get.At is not a server
	Promoted    struct{}
	Overtaken   struct{} // a later promotion superseded this one
)

// Refuses marks the result as a refusal.
func (SessionLost) Refuses() {}

// Refuses marks the result as a refusal.
func (NoServer) Refuses() {}

// Refuses marks the result as a refusal.
func (Overtaken) Refuses() {}

// Unsure marks the outcome as unknown.
func (TimedOut) Unsure() {}

// Text implements engine.Texter.
func (v Value) Text() string { return "value " + textOf(v.Value) }

// Text implements engine.Texter.
func (SessionLost) Text() string { return "refused: a failover lost data that this session had seen" }

// Text implements engine.Texter.
func (NoServer) Text() string { return "refused: no such server" }

// Text implements engine.Texter.
func (TimedOut) Text() string { return "no response: the outcome is unknown" }

func textOf(value string) string {
	if value == "" {
		return "nothing"
	}
	return engine.Plain(value)
}

// Messages between clients and servers.
type (
	PutMsg struct {
		Write      Write
		Key, Value string
		Token      Position // the session token: the latest position that the session depends on
	}
	DoneMsg struct {
		Write Write
		At    Position
	}
	GetMsg struct {
		Write Write // the request ID
		Key   string
		Token Position // the session token: the server must have applied this position
	}
	ValueMsg struct {
		Write Write
		Value string
		At    Position // the position of the record that wrote Value
	}
	Lost      struct{ Write Write } // the token's record was lost in a failover
	NotLeader struct {
		Write       Write
		LeaderEpoch Epoch // the newest epoch that the server knows of
	}
)

// Messages between a leader and its followers.
type (
	// Connect asks to replicate from the leader, for example after a restart.
	Connect struct{}
	// Follow moves a follower to the last epoch in History.
	Follow struct{ History History }
	// Append carries the records after the first From.
	Append struct {
		LeaderEpoch Epoch
		From        int
		Records     []Record
	}
	// Ack reports a follower's log length.
	Ack struct {
		LeaderEpoch Epoch
		Has         int
	}
	// Deposed reports that a newer epoch has started or is about to.
	Deposed struct{ LeaderEpoch Epoch }
)

// Lease messages.
type (
	// Lease requests or renews the leader lease. Beat is the renewal's sequence number.
	Lease struct {
		LeaderEpoch Epoch
		Beat        int `id:"true"`
	}
	// Grant promises not to grant the lease to another leader until it expires.
	Grant struct {
		LeaderEpoch Epoch
		Beat        int `id:"true"`
	}
)

// Promotion messages.
type (
	// PositionMsg carries the candidate's log position. It asks for any newer records and a promise to reject older epochs.
	PositionMsg struct {
		LeaderEpoch Epoch
		History     History
		Has         int
	}
	// Records is the response to PositionMsg. If the sender's log is more up to date than the candidate's, it carries the history and the
	// records after the first From. Otherwise both are nil.
	Records struct {
		LeaderEpoch Epoch
		History     History
		From        int
		Records     []Record
	}
)

// Messages between the monitor and servers.
type (
	Ping struct{}
	Pong struct {
		LeaderEpoch Epoch
		Leads       bool
		Last        Position
	}
	PromoteMsg struct{}
)

// Kind returns the message's name in scenarios.
func (PutMsg) Kind() string { return "Put" }

// Kind returns the message's name in scenarios.
func (GetMsg) Kind() string { return "Get" }

// Kind returns the message's name in scenarios.
func (DoneMsg) Kind() string { return "Done" }

// Kind returns the message's name in scenarios.
func (ValueMsg) Kind() string { return "Value" }

// Kind returns the message's name in scenarios.
func (PositionMsg) Kind() string { return "Position" }

// Kind returns the message's name in scenarios.
func (PromoteMsg) Kind() string { return "Promote" }

// Label shows the key and value.
func (m PutMsg) Label() string { return engine.Plain(m.Key) + "=" + engine.Plain(m.Value) }

// Label shows the key.
func (m GetMsg) Label() string { return engine.Plain(m.Key) }

// Label shows the value.
func (m ValueMsg) Label() string { return textOf(m.Value) }

// Label shows the leader to try.
func (m NotLeader) Label() string { return "try " + m.LeaderEpoch.Leader.String() }

// Label summarizes the records.
func (m Append) Label() string { return summarize(m.Records) }

// Label shows the follower's log length.
func (m Ack) Label() string { return "up to " + strconv.Itoa(m.Has) }

// Label summarizes the records that the candidate is missing.
func (m Records) Label() string {
	if m.History == nil {
		return "no newer records"
	}
	return summarize(m.Records)
}

// Epoch returns the leader's epoch number.
func (m Follow) Epoch() int64 { return int64(m.History[len(m.History)-1].Epoch.Number) }

// Epoch returns the leader's epoch number.
func (m Append) Epoch() int64 { return int64(m.LeaderEpoch.Number) }

// Epoch returns the leader's epoch number.
func (m Ack) Epoch() int64 { return int64(m.LeaderEpoch.Number) }

// Epoch returns the leader's epoch number.
func (m Deposed) Epoch() int64 { return int64(m.LeaderEpoch.Number) }

// Epoch returns the leader's epoch number.
func (m PositionMsg) Epoch() int64 { return int64(m.LeaderEpoch.Number) }

// Epoch returns the leader's epoch number.
func (m Records) Epoch() int64 { return int64(m.LeaderEpoch.Number) }

// Epoch returns the leader's epoch number.
func (m Lease) Epoch() int64 { return int64(m.LeaderEpoch.Number) }

// Epoch returns the leader's epoch number.
func (m Grant) Epoch() int64 { return int64(m.LeaderEpoch.Number) }
