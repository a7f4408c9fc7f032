package consul

import (
	"slices"

	"quorumlab/protocols/engine"
)

// Request types, named after Consul's RPCs. The first group are writes, which become Raft log entries.
const (
	register      = "Catalog.Register"
	deregister    = "Catalog.Deregister"
	createSession = "Session.Apply"
	acquire       = "KVS.Apply"

	serviceNodes = "Health.ServiceNodes"
	nodeServices = "Catalog.NodeServices"
	keyGet       = "KVS.Get"
)

// A change is a Raft log entry.
type change struct {
	Do     string          `arg:"true"`
	Node   engine.NodeID   `arg:"true"`
	Check  string          `arg:"true" optional:"true"` // Catalog.Register: the check's ID
	Status string          `arg:"true" optional:"true"` // Catalog.Register: the check's status
	Key    string          // KVS.Apply: the lock to acquire for the node's session
	Delay  engine.Duration // KVS.Apply: the lock-delay
}

type (
	// A request can go to any server. Everything except a stale read is forwarded to the leader.
	request struct {
		change
		By   engine.NodeID // the client; By and Call together identify the request
		Call int           `id:"true"`
		Via  engine.NodeID // the server that forwarded it
		For  string        // Session.Apply: the lock that the session is for (not part of Consul's RPC)

		// Reads only. Mode is the consistency mode. A read with an Index blocks for up to Wait until there is a newer one.
		Mode  string
		Index int
		Wait  engine.Duration
	}
	// A reply is the response to a request. Index is X-Consul-Index in Consul's HTTP API.
	reply struct {
		By    engine.NodeID
		Call  int `id:"true"`
		Error string

		Done    bool            // writes: whether the write succeeded
		Index   int             // Health.ServiceNodes and KVS.Get
		Passing []engine.NodeID // Health.ServiceNodes
		Machine machine         // Catalog.NodeServices
		Holder  engine.NodeID   // KVS.Get
	}

	// The leader sends verifyLeader before a consistent read. A server that is still in the same term responds with verified.
	verifyLeader struct{ Term, Round int }
	verified     struct{ Term, Round int }
)

func (m *request) reads() bool {
	return slices.Contains([]string{serviceNodes, nodeServices, keyGet}, m.Do)
}

// lock returns the key of the lock that the request concerns.
func (m *request) lock() string {
	if m.For != "" {
		return m.For
	}
	return m.Key
}

func (m request) Kind() string    { return m.Do }
func (reply) Kind() string        { return "Reply" }
func (verifyLeader) Kind() string { return "VerifyLeader" }
func (verified) Kind() string     { return "Verified" }

func (m verifyLeader) Epoch() int64 { return int64(m.Term) }
func (m verified) Epoch() int64     { return int64(m.Term) }

// Label returns the request's lock, or its node and status.
func (m request) Label() string {
	switch {
	case m.lock() != "":
		return engine.Plain(m.lock())
	case m.Status != "":
		return m.Node.String() + " " + m.Status
	case m.Node != 0:
		return m.Node.String()
	}
	return ""
}

// Intent distinguishes errors from successes.
func (m reply) Intent() engine.Intent {
	if m.Error != "" {
		return engine.No
	}
	return engine.Yes
}

// Label returns the passing instances or the error.
func (m reply) Label() string {
	if m.Passing != nil {
		return string(engine.AppendIDs(nil, m.Passing, ' '))
	}
	return m.Error
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: register, Intent: engine.Data, Means: "updates a health check in the catalog; sent by an agent, or by the leader for serfHealth"},
		{Name: deregister, Intent: engine.Order, Means: "removes an instance from the catalog"},
		{Name: createSession, Intent: engine.Ask, Means: "creates a session that is tied to the node's health"},
		{Name: acquire, Intent: engine.Ask, Means: "tries to acquire a lock"},
		{Name: serviceNodes, Intent: engine.Ask, Means: "queries the passing instances, or blocks until they change"},
		{Name: nodeServices, Intent: engine.Ask, Means: "fetches a node's catalog entry for anti-entropy"},
		{Name: keyGet, Intent: engine.Ask, Means: "reads the holder of a lock, or blocks until it changes"},
		{Name: "Reply", Intent: engine.Yes, Means: "the response to an RPC"},
		{Name: "VerifyLeader", Intent: engine.Ask, Means: "the leader verifies its leadership before a consistent read"},
		{Name: "Verified", Intent: engine.Yes, Means: "confirms that the sender is still in the leader's term"},
		{Name: "RequestPreVote", Intent: engine.Ask, Means: "asks whether the sender could win an election"},
		{Name: "PreVoteReply", Intent: engine.Yes, Means: "grants or rejects a pre-vote"},
		{Name: "KeepAlive", Intent: engine.Beat, Means: "checks that a connection is still alive"},
		{Name: "KeptAlive", Intent: engine.Ack, Means: "acknowledges a keepalive"},
		{Name: "Reconnect", Intent: engine.Beat, Means: "Serf tries to reconnect to a failed member"},
		{Name: "Reconnected", Intent: engine.Ack, Means: "the member is reachable again"},
		{Name: "Closed", Intent: engine.Tell, Means: "the connection was reset or refused, or has timed out"},
	}
}
