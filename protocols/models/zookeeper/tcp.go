package zookeeper

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
)

// TCPOptions implements engine.Dialer. Servers close their connection after sync-limit ticks of silence.
func (n *server) TCPOptions(peer engine.NodeID) engine.TCPOptions {
	if peer.Letter() != fleet.Server {
		return engine.TCPOptions{}
	}
	return engine.TCPOptions{GiveUpAfter: engine.Duration(n.Params.SyncLimit) * n.Params.Tick}
}

// TCPOptions implements engine.Dialer.
func (c *caller) TCPOptions(peer engine.NodeID) engine.TCPOptions {
	return c.tcpOptions(&c.Birth, &c.Params, peer)
}

// TCPOptions implements engine.Dialer.
func (i *instance) TCPOptions(peer engine.NodeID) engine.TCPOptions {
	return i.tcpOptions(&i.Birth, &i.Params, peer)
}

// tcpOptions limits retransmission on the connections that the client has left, and on its attempts to open one.
func (h *handle) tcpOptions(b *engine.Birth, p *Params, peer engine.NodeID) engine.TCPOptions {
	if peer.Letter() != fleet.Server || h.connected && peer == h.server {
		return engine.TCPOptions{}
	}
	return engine.TCPOptions{GiveUpAfter: p.session() / engine.Duration(len(b.Of(fleet.Server)))}
}
