package raftkv

import (
	"context"
	"net"
	"strconv"
	"time"

	"github.com/hashicorp/raft"
)

// RaftPort is where the replicas listen for each other.
const RaftPort = 7000

// A Network connects Raft's own transport to a listener and a dial function, such as a net.Dialer's.
type Network struct {
	net.Listener
	DialContext func(ctx context.Context, network, address string) (net.Conn, error)
}

// Dial implements raft.StreamLayer.
func (n Network) Dial(address raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	return n.DialContext(ctx, "tcp", string(address))
}

func configuration(members []string) (c raft.Configuration) {
	for _, name := range members {
		address := net.JoinHostPort(name, strconv.Itoa(RaftPort))
		c.Servers = append(c.Servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(address)})
	}
	return c
}
