// Package twophase is two-phase commit with presumed abort, over net/rpc.
//
// The bug: the coordinator sends its decision before it saves it. If it crashes in between, it forgets a commit that one
// participant has applied, and tells the other that the transaction aborted.
package twophase

import (
	"context"
	"net"
	"net/rpc"
	"time"
)

// A Host is what a server needs from its machine. Each Save is atomic, and survives a crash.
type Host interface {
	Context() context.Context
	DialContext(ctx context.Context, network, address string) (net.Conn, error)
	Save(key string, value []byte)
	Load(key string) []byte
	Logf(format string, args ...any)
}

// A State is what one server knows about a transaction.
type State string

// The states of a transaction.
const (
	Undecided State = "undecided"
	Prepared  State = "prepared"
	Committed State = "committed"
	Aborted   State = "aborted"
)

// timeout limits a call between servers.
const timeout = 300 * time.Millisecond

// Serve serves the methods of a Coordinator or a Participant until the listener fails.
func Serve(listener net.Listener, service any) error {
	server := rpc.NewServer()
	if err := server.Register(service); err != nil {
		return err
	}
	for {
		conn, err := listener.Accept()
		if err != nil {
			return err
		}
		go server.ServeConn(conn)
	}
}

// Call makes one call on a new connection, because net/rpc has no other way to time out.
func Call(h Host, limit time.Duration, address, method string, args, reply any) error {
	deadline := time.Now().Add(limit)
	ctx, cancel := context.WithDeadline(h.Context(), deadline)
	defer cancel()
	conn, err := h.DialContext(ctx, "tcp", address)
	if err != nil {
		return err
	}
	client := rpc.NewClient(conn)
	defer client.Close()
	if err := conn.SetDeadline(deadline); err != nil {
		return err
	}
	return client.Call(method, args, reply)
}
