package memcached

import "quorumlab/protocols/engine"

// The verbs of requests.
const (
	verbGet      = "get"
	verbGets     = "gets"
	verbLeaseGet = "lease-get"
	verbSet      = "set"
	verbAdd      = "add"
	verbCas      = "cas"
	verbLeaseSet = "lease-set"
	verbDelete   = "delete"
	verbIncr     = "incr"
	verbDecr     = "decr"
)

// A Status is a response's name in memcached's protocol.
type Status string

// The statuses. Won and Wait are flags of the meta get command.
const (
	Hit         Status = "VALUE"
	Miss        Status = "END"
	Won         Status = "W" // a miss or a stale value, with a lease
	Wait        Status = "Z" // a miss, while another client holds the lease
	Stored      Status = "STORED"
	NotStored   Status = "NOT_STORED"
	Exists      Status = "EXISTS"
	NotFound    Status = "NOT_FOUND"
	Deleted     Status = "DELETED"
	ClientError Status = "CLIENT_ERROR"
)

type (
	// A CacheRequest is one command for one key.
	CacheRequest struct {
		Call             int `id:"true"`
		Verb, Key, Value string
		TTL              engine.Duration // of the item, the lease or the stale value; 0 is none
		Token, Delta     int
		Vivify, Noreply  bool
	}
	// A CacheResponse answers a request, unless that has Noreply.
	CacheResponse struct {
		Call   int `id:"true"`
		Status Status
		Value  string
		Token  int
		Stale  bool // the flag X
	}
)

// Label shows the command and its key.
func (r CacheRequest) Label() string { return engine.Sprint("% %", r.Verb, r.Key) }

// Label shows the status.
func (r CacheResponse) Label() string { return string(r.Status) }

// Intent tells hits and successful writes from the rest.
func (r CacheResponse) Intent() engine.Intent {
	if r.Status == Hit || r.Status == Stored || r.Status == Deleted {
		return engine.Yes
	}
	return engine.No
}

// The results of commands.
type (
	// A Reply is a success. A miss is one, and so is deleting a missing key. Value is what was read, or what the command was to store.
	// Status is empty after noreply.
	Reply struct {
		Status Status
		Value  string
		Token  int
		Stale  bool
	}
	// Refused says that a command's condition did not hold, or that the command was invalid.
	Refused struct {
		Status Status
		Reason string
	}
	// Unanswered says that the request timed out, or that its connection closed.
	Unanswered struct{ Closed bool }
)

// Refuses marks the result as a failure.
func (Refused) Refuses() {}

// Unsure says that the command may have taken effect.
func (Unanswered) Unsure() {}

// Text describes the result.
func (r Reply) Text() string {
	text := string(r.Status)
	switch {
	case r.Status == "":
		return "sent with noreply"
	case r.Status == Miss:
		return "a miss"
	case r.Status == Won:
		return engine.Sprint("a miss, with lease %", r.Token)
	case r.Status == Hit:
		text = engine.Sprint("VALUE %", r.Value)
	}
	if r.Stale {
		text += " (stale)"
	}
	if r.Token != 0 {
		text += engine.Sprint(", token %", r.Token)
	}
	return text
}

// Text describes the result.
func (r Refused) Text() string { return string(r.Status) + " (" + r.Reason + ")" }

// Text describes the result.
func (u Unanswered) Text() string {
	if u.Closed {
		return "a connection error"
	}
	return "a timeout"
}

// resultOf is what a command returns for a response.
func resultOf(request *CacheRequest, r *CacheResponse) any {
	switch {
	case r.Status == Wait:
		return Refused{Wait, "another client holds the lease"}
	case r.Status == NotStored:
		return Refused{NotStored, "the key exists"}
	case r.Status == ClientError:
		return Refused{ClientError, "cannot increment or decrement non-numeric value"}
	case r.Status == Stored || request.Verb == verbLeaseSet:
		return Reply{Status: r.Status, Value: request.Value}
	case r.Status == Exists:
		return Refused{Exists, "the item has changed"}
	case r.Status == NotFound && request.Verb != verbDelete:
		return Refused{NotFound, "the key is missing"}
	}
	return Reply{r.Status, r.Value, r.Token, r.Stale}
}
