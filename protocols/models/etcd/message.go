package etcd

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// Client requests that become log entries. Request is the client's ID for the request, and is not logged.
type (
	// LeaseGrant requests a lease.
	LeaseGrant struct {
		TTL     engine.Duration `arg:"true"`
		Request int             `id:"true"`
	}
	// Put sets a key's value. If Lease is set, the key is deleted when that lease ends.
	Put struct {
		Key     string `arg:"true"`
		Value   string `arg:"true"`
		Lease   int
		Request int `id:"true"`
	}
	// LeaseRevoke ends a lease and deletes its keys.
	LeaseRevoke struct {
		Lease   int `arg:"true"`
		Request int `id:"true"`
	}
	// Compaction discards the history before a revision.
	Compaction struct {
		Revision int `arg:"true" min:"1" help:"discard the history before this revision"`
	}
)

// Requests that bypass the log.
type (
	// LeaseKeepAlive restarts a lease's TTL.
	LeaseKeepAlive struct{ Lease int }
	// Range reads all keys with a prefix. Lookup is the caller's lookup ID, or 0 for the initial list before a watch.
	Range struct {
		Prefix       string
		Serializable bool
		Lookup       int `id:"true"`
	}
	// Watch subscribes to all events from StartRevision onward, or to future events if that is 0.
	Watch struct {
		Prefix        string
		StartRevision int
	}
	// Ping is an HTTP/2 keepalive.
	Ping struct{}
)

// Responses.
type (
	LeaseGrantResponse struct {
		Request int `id:"true"`
		Lease   int
		TTL     engine.Duration
	}
	PutResponse struct {
		Request  int `id:"true"`
		Revision int
		Error    string
	}
	LeaseRevokeResponse struct {
		Request int `id:"true"`
		Error   string
	}
	// LeaseKeepAliveResponse has a TTL of 0 if the lease does not exist.
	LeaseKeepAliveResponse struct {
		Lease int
		TTL   engine.Duration
	}
	RangeResponse struct {
		Lookup   int `id:"true"`
		Revision int
		Keys     []KeyValue
	}
	// WatchCreated confirms a watch and reports the server's current revision.
	WatchCreated struct{ Revision int }
	// WatchResponse carries all events of one or more revisions. No is its sequence number in the stream, from 1.
	WatchResponse struct {
		No     int
		Events []Event
	}
	// Compacted cancels a watch whose start revision has been compacted.
	Compacted struct{ CompactRevision int }
	// NoLeader closes a client's streams.
	NoLeader struct{}
	// Pong lets a client detect what TCP would: Since is when the server's process started, and Sent is the number of watch responses sent on this
	// connection.
	Pong struct {
		Since engine.Time
		Sent  int
	}
)

// A keepalive that a follower forwards to the leader, which etcd does over HTTP, and its response.
type (
	LeaseRenew struct {
		Lease int
		For   engine.NodeID
	}
	LeaseRenewed struct {
		Lease int
		TTL   engine.Duration
		For   engine.NodeID
	}
)

// A KeyValue is a key and its value.
type KeyValue struct{ Key, Value string }

// An Event is a put or deletion of one key.
type Event struct {
	Revision   int
	Key, Value string
	Deleted    bool
}

func (e Event) String() string {
	if e.Deleted {
		return "DELETE " + e.Key
	}
	return "PUT " + e.Key
}

func lease(n int) string { return "lease " + strconv.Itoa(n) }

// Labels.

func (m LeaseGrant) Label() string     { return m.TTL.String() }
func (m Put) Label() string            { return m.Key }
func (m LeaseRevoke) Label() string    { return lease(m.Lease) }
func (m LeaseKeepAlive) Label() string { return lease(m.Lease) }
func (m LeaseRenew) Label() string     { return lease(m.Lease) }
func (m Range) Label() string          { return m.Prefix }
func (m Watch) Label() string {
	if m.StartRevision == 0 {
		return "from the current revision"
	}
	return say.Sprintf("from revision %d", m.StartRevision)
}
func (m LeaseGrantResponse) Label() string  { return lease(m.Lease) }
func (m PutResponse) Label() string         { return answer(m.Error) }
func (m LeaseRevokeResponse) Label() string { return answer(m.Error) }
func (m LeaseKeepAliveResponse) Label() string {
	if m.TTL == 0 {
		return "lease not found"
	}
	return m.TTL.String()
}
func (m LeaseRenewed) Label() string  { return LeaseKeepAliveResponse{m.Lease, m.TTL}.Label() }
func (m RangeResponse) Label() string { return say.Count(len(m.Keys), "key", "keys") }
func (m WatchCreated) Label() string  { return say.Sprintf("at revision %d", m.Revision) }
func (m WatchResponse) Label() string {
	if len(m.Events) == 1 {
		return m.Events[0].String()
	}
	return say.Sprintf("%d events", len(m.Events))
}
func (m Compacted) Label() string { return say.Sprintf("before revision %d", m.CompactRevision) }

func answer(err string) string {
	if err == "" {
		return "ok"
	}
	return err
}

// Errors are drawn in a different color.

func intent(no bool) engine.Intent {
	if no {
		return engine.No
	}
	return engine.Ack
}

func (m PutResponse) Intent() engine.Intent            { return intent(m.Error != "") }
func (m LeaseRevokeResponse) Intent() engine.Intent    { return intent(m.Error != "") }
func (m LeaseKeepAliveResponse) Intent() engine.Intent { return intent(m.TTL == 0) }
func (m LeaseRenewed) Intent() engine.Intent           { return intent(m.TTL == 0) }
