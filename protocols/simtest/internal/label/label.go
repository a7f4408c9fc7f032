// Package label names the messages of a TCP connection.
package label

import (
	"cmp"

	"quorumlab/protocols/internal/recording"
)

// A Label describes one message.
type Label struct {
	Role         recording.Role
	Name, Detail string
}

// A Conn labels both directions of one connection. The zero value is ready. It is not safe for concurrent use.
type Conn struct {
	callers map[callStack]string
	request string
}

// Describe labels the next message, given the stack of its first Write.
func (c *Conn) Describe(fromDialer bool, data []byte, stack []uintptr) Label {
	if !fromDialer {
		return Label{Role: recording.Response, Name: cmp.Or(c.request, "data") + " response"}
	}
	c.request = recording.Clip(cmp.Or(c.caller(stack), "data"), 70)
	return Label{Role: recording.Request, Name: c.request}
}
