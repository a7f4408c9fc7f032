package etcd

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
)

// peerTimeout is how long a server keeps a silent stream to another server (rafthttp's ConnReadTimeout).
const peerTimeout = 5 * engine.Second

// TCPOptions implements engine.Dialer.
func (n *server) TCPOptions(peer engine.NodeID) engine.TCPOptions {
	if peer.Letter() == fleet.Server {
		return engine.TCPOptions{GiveUpAfter: peerTimeout}
	}
	return engine.TCPOptions{}
}

// TCPOptions implements engine.Dialer.
func (c *caller) TCPOptions(peer engine.NodeID) engine.TCPOptions {
	return c.tcpOptions(&c.Params, peer)
}

// TCPOptions implements engine.Dialer.
func (i *instance) TCPOptions(peer engine.NodeID) engine.TCPOptions {
	return i.tcpOptions(&i.Params, peer)
}

// tcpOptions limits retransmission on the connections that the client has left, and on its attempts to open one.
func (c *client) tcpOptions(p *Params, peer engine.NodeID) engine.TCPOptions {
	if peer.Letter() != fleet.Server || c.dialing == 0 && peer == c.server {
		return engine.TCPOptions{}
	}
	return engine.TCPOptions{GiveUpAfter: p.DialTimeout}
}
