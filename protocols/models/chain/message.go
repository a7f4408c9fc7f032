package chain

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// Client commands.
type (
	// Update writes a value.
	Update struct {
		Key   string `max:"16" help:"the key to write" required:"true"`
		Value string `max:"16" help:"the value to write; empty by default"`
	}
	// Query reads a key.
	Query struct {
		Key string `max:"16" help:"the key to read" required:"true"`
	}
)

// Operation results.
type (
	Done  struct{}
	Value struct{ Value string } // "" if the key has no value
)

// Text implements engine.Texter.
func (v Value) Text() string { return "value " + textOf(v.Value) }

func textOf(value string) string {
	if value == "" {
		return "nothing"
	}
	return engine.Plain(value)
}

// A Request is a request ID: a client and its sequence number. Retries reuse it.
type Request struct {
	Client engine.NodeID
	N      int
}

// A Record is one update in a history.
type Record struct {
	Request Request
	Key     string
	Value   string
}

func (r Record) text() string { return engine.Plain(r.Key) + "=" + engine.Plain(r.Value) }

// Messages between clients and servers, and along the chain.
type (
	// UpdateMsg goes to the head without a sequence number, and then down the chain with one.
	UpdateMsg struct {
		No     int // 1-based sequence number
		Record Record
	}
	// Ack travels up the chain. It means that the tail has committed all updates up to No.
	Ack struct{ No int }
	// Copied ends the state transfer to a new server. The first Known updates are already committed.
	Copied struct{ Known int }
	// QueryMsg goes to the tail.
	QueryMsg struct {
		Request Request
		Key     string
	}
	// Reply comes from the tail.
	Reply struct {
		Request Request
		Value   string
	}
)

// Messages to and from the master.
type (
	Ping struct{}
	Pong struct{}
	// Head and Tail announce the head and the tail, to clients and to that server.
	Head struct{ Server engine.NodeID }
	Tail struct{ Server engine.NodeID }
	// Predecessor names a server's new predecessor. Received is the response, with the server's last sequence number.
	Predecessor struct{ Server engine.NodeID }
	Received    struct{ No int }
	// Successor names a server's new successor and that successor's last sequence number.
	Successor struct {
		Server engine.NodeID
		No     int
		Joins  bool // the successor is joining the chain
	}
	// Join is sent by an added server, and again with Ready set once its state transfer completes.
	Join struct{ Ready bool }
	// Locate comes from a client that has restarted or was added. The master responds with Head and Tail.
	Locate struct{}
)

// Kind returns the message's name in scenarios.
func (UpdateMsg) Kind() string { return "Update" }

// Kind returns the message's name in scenarios.
func (QueryMsg) Kind() string { return "Query" }

// Label shows the key and value.
func (m UpdateMsg) Label() string { return m.Record.text() }

// Label shows the key.
func (m QueryMsg) Label() string { return engine.Plain(m.Key) }

// Label shows the value, if any. The reply to an update has none.
func (m Reply) Label() string { return engine.Plain(m.Value) }

// Label shows the sequence number.
func (m Ack) Label() string { return "up to " + strconv.Itoa(m.No) }

// Label shows the sequence number.
func (m Received) Label() string { return "up to " + strconv.Itoa(m.No) }

// Label shows the server.
func (m Head) Label() string { return m.Server.String() }

// Label shows the server.
func (m Tail) Label() string { return m.Server.String() }

// Label shows the server.
func (m Predecessor) Label() string { return m.Server.String() }

// Label shows the server.
func (m Successor) Label() string { return m.Server.String() }
