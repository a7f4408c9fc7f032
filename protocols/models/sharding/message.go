package sharding

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// A Name is a request ID. Retries reuse it.
type Name struct {
	Client engine.NodeID
	N      int `id:"true"` // sequence number at that client
}

func (n Name) subject() string {
	s := n.Client.String() + "." + strconv.Itoa(lives.Count(n.N))
	if incarnation := lives.Of(n.N); incarnation > 1 {
		s += " (incarnation " + strconv.Itoa(incarnation) + ")"
	}
	return s
}

// Messages for client operations.
type (
	// A Request is an operation on a single key.
	Request struct {
		Name    Name
		Do      Do
		Key     string
		Value   string // the value to put or the amount to add
		At      int    // timestamp from the router, with sums=moment
		Asking  bool   // follows an ASK redirect, so an importing shard may serve it
		Version int    // the newest map version among the shards visited
		Hops    int    // shards visited
		Before  int    // shards visited before that version was seen
	}
	// A Reply carries an operation's result.
	Reply struct {
		Name   Name
		Hops   int
		Result any
		Part   string // for a partial result: the key or shard that it covers
		At     int    // for a partial sum: the timestamp of the Gather
	}
	// A Question is a client's multi-key request to the router: a Sum or a Transfer.
	Question struct {
		Name Name
		What any
	}
	// Gather requests a shard's partial sum.
	Gather struct {
		Name   Name
		Group  string
		At     int
		Moment bool // read the snapshot at At instead of the latest values
	}
	// A Redirect is Redis's MOVED, or ASK if Once is set.
	Redirect struct {
		Request Request
		To      engine.NodeID
		Once    bool
		Version int // of the shard's map
	}
)

// Locate asks the router for the owner of a key whose shard is not responding. If another shard owns it, the response is a Redirect.
type Locate struct {
	Request Request
	Silent  engine.NodeID
}

// Label returns the key.
func (m Locate) Label() string { return engine.Plain(m.Request.Key) }

// Subject identifies the operation.
func (m Locate) Subject() string { return m.Request.Name.subject() }

// Do is the type of a request.
type Do int

// The request types.
const (
	get Do = iota
	put
	add
)

// A State is a shard's migration state for one Way.
type State int

// The migration states, in order.
const (
	stable    State = iota
	importing       // the destination serves requests that follow an ASK
	migrating       // the source responds with ASK for keys that it doesn't have
	sending         // the source transfers its keys one by one
	node            // the destination owns the keys
)

// Messages for resharding.
type (
	// SetSlot sets a shard's migration state.
	SetSlot struct {
		State     State
		Way       Way
		Now, Next Map
	}
	// OK acknowledges SetSlot. For sending, it means that no keys are left.
	OK struct {
		State   State
		Way     Way
		Version int // of the next map
	}
	// Update distributes the shard map after a change completes.
	Update struct{ Now Map }
	// Meet announces a new shard to the router.
	Meet struct{}

	// Migrate transfers a key to its destination.
	Migrate struct {
		Version int // of the next map
		Entry   Entry
	}
	// Migrated acknowledges Migrate.
	Migrated struct {
		Version int
		Key     string
	}
)

// Kind returns Get, Put or Add.
func (m Request) Kind() string { return [...]string{"Get", "Put", "Add"}[m.Do] }

// Kind returns Sum or Transfer.
func (m Question) Kind() string { return engine.KindOf(m.What) }

// Kind returns the kind of the result.
func (m Reply) Kind() string { return engine.KindOf(m.Result) }

// Kind returns Redis's name for the redirect.
func (m Redirect) Kind() string {
	if m.Once {
		return "Ask"
	}
	return "Moved"
}

// Label returns the key and any value.
func (m Request) Label() string {
	s := engine.Plain(m.Key)
	switch m.Do {
	case put:
		s += "=" + engine.Plain(m.Value)
	case add:
		s += " " + m.Value
	}
	if m.Asking {
		s += ", ASKING"
	}
	return s
}

// Label returns the value or sum.
func (m Reply) Label() string {
	switch r := m.Result.(type) {
	case Value:
		return valueText(r.Value)
	case Total:
		return strconv.Itoa(r.Sum)
	}
	return ""
}

// Label returns the operation's arguments.
func (m Question) Label() string {
	switch q := m.What.(type) {
	case Sum:
		return engine.Plain(q.Group)
	case Transfer:
		return strconv.Itoa(q.Amount) + " to " + engine.Plain(q.To)
	}
	return ""
}

// Label returns the group.
func (m Gather) Label() string { return engine.Plain(m.Group) }

// signed formats an amount with its sign.
func signed(amount int) string {
	if amount < 0 {
		return "−" + strconv.Itoa(-amount)
	}
	return "+" + strconv.Itoa(amount)
}

// Label returns the redirect's target.
func (m Redirect) Label() string { return "to " + m.To.String() }

// Label returns the migration state.
func (m SetSlot) Label() string { return m.State.String() }

// Label returns the migration state.
func (m OK) Label() string { return m.State.String() }

// Label returns the key.
func (m Migrate) Label() string { return engine.Plain(m.Entry.Key) }

// Label returns the key.
func (m Migrated) Label() string { return engine.Plain(m.Key) }

// Subject identifies the operation.
func (m Request) Subject() string { return m.Name.subject() }

// Subject identifies the operation.
func (m Question) Subject() string { return m.Name.subject() }

// Subject identifies the operation.
func (m Gather) Subject() string { return m.Name.subject() }

// Subject identifies the operation.
func (m Reply) Subject() string { return m.Name.subject() }

// Subject identifies the operation.
func (m Redirect) Subject() string { return m.Request.Name.subject() }

// String returns the CLUSTER SETSLOT subcommand. For sending, it describes the MIGRATE step.
func (s State) String() string {
	return [...]string{"untold", "importing", "migrating", "migrate the keys", "node"}[s]
}

// Epoch returns the map version.
func (m SetSlot) Epoch() int64 { return int64(m.Next.Version) }

// Epoch returns the map version.
func (m Update) Epoch() int64 { return int64(m.Now.Version) }
