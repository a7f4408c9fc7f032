package voldemort

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/version"
)

// Client commands.
type (
	// Get reads a key.
	Get struct {
		Key string `required:"true" min:"1" max:"16" help:"the key to read"`
	}
	// Put reads a key and then overwrites it.
	Put struct {
		Key   string `required:"true" min:"1" max:"16" help:"the key to write"`
		Value string `required:"true" min:"1" max:"32" help:"the value to write"`
	}
	// Delete reads a key and then deletes the versions that it found.
	Delete struct {
		Key string `required:"true" min:"1" max:"16" help:"the key to delete"`
	}
)

func commands() []any { return []any{Put{Key: "x", Value: "a"}, Get{Key: "x"}, Delete{Key: "x"}} }

// Results of operations. Errors are named after Voldemort's exceptions.
type (
	Done      struct{}
	Versioned struct{ Values []string } // empty if the key is absent; several values only with resolver=none
	Missing   struct{}                  // there was nothing to delete
	// ObsoleteVersion means that on every attempt, another write came between the client's read and its put.
	ObsoleteVersion struct{}
	// InsufficientOperationalNodes means that too few servers responded. Those that did keep the write.
	InsufficientOperationalNodes struct{ Required, Succeeded int }
)

// Refuses marks a result as a definite failure.
func (Missing) Refuses()         {}
func (ObsoleteVersion) Refuses() {}

// Unsure marks the outcome as unknown.
func (InsufficientOperationalNodes) Unsure() {}

func (Done) Text() string            { return "done" }
func (v Versioned) Text() string     { return "found " + listed(v.Values) }
func (Missing) Text() string         { return "refused: the key does not exist" }
func (ObsoleteVersion) Text() string { return "refused: obsolete version on every attempt" }
func (i InsufficientOperationalNodes) Text() string {
	return "too few servers responded: the outcome is unknown"
}

// listed formats values as "a, b and c".
func listed(values []string) string {
	switch last := len(values) - 1; last {
	case -1:
		return "nothing"
	case 0:
		return engine.Plain(values[0])
	default:
		return engine.Plain(strings.Join(values[:last], ", ") + " and " + values[last])
	}
}

// Messages between clients and servers. No is the client's request ID, which the response repeats.
type (
	GetMsg struct {
		No  int `id:"true"`
		Key string
	}
	Found struct {
		No       int `id:"true"`
		Versions []Version
	}
	PutMsg struct {
		No      int `id:"true"` // 0 for a read repair, which the client does not wait for
		Key     string
		Version Version
	}
	Stored struct {
		No int `id:"true"`
	}
	// Obsolete is ObsoleteVersionException: a stored clock is equal or later.
	Obsolete struct {
		No int `id:"true"`
	}
	DeleteMsg struct {
		No    int `id:"true"`
		Key   string
		Clock version.Context // deletes the versions that this clock covers
	}
	Deleted struct {
		No  int  `id:"true"`
		Any bool // there was something to delete
	}
	// Keep asks a server to store a slop.
	Keep struct {
		No   int `id:"true"`
		Key  string
		Slop Slop
	}
	// InvalidMetadata is the response to a client with outdated cluster metadata. The metadata never changes here, so it is never sent.
	InvalidMetadata struct {
		No      int             `id:"true"`
		Servers []engine.NodeID // the current servers; empty if the sender is not one of them
	}
	Verify   struct{} // the failure detector's probe
	Verified struct{}
)

// Messages between servers.
type (
	UpdateSlop struct { // delivers a slop
		Key  string
		Slop Slop
	}
	SlopUpdated struct {
		Key  string
		Slop Slop
	}
)

func messages() []any {
	return []any{GetMsg{}, Found{}, PutMsg{}, Stored{}, Obsolete{}, DeleteMsg{}, Deleted{}, Keep{}, InvalidMetadata{}, Verify{}, Verified{},
		UpdateSlop{}, SlopUpdated{}, engine.Closed{}}
}

// Kind returns the name of the command.
func (GetMsg) Kind() string    { return "Get" }
func (PutMsg) Kind() string    { return "Put" }
func (DeleteMsg) Kind() string { return "Delete" }

func (m GetMsg) Label() string     { return engine.Plain(m.Key) }
func (m Found) Label() string      { return listed(values(m.Versions)) }
func (m PutMsg) Label() string     { return engine.Plain(m.Key + "=" + m.Version.Value) }
func (m DeleteMsg) Label() string  { return engine.Plain(m.Key) }
func (m Keep) Label() string       { return m.Slop.text(m.Key) + " for " + m.Slop.For.String() }
func (m UpdateSlop) Label() string { return m.Slop.text(m.Key) }

func values(vs []Version) []string {
	all := make([]string, len(vs))
	for i := range vs {
		all[i] = vs[i].Value
	}
	return slices.Clip(all)
}
