package kafka

import "quorumlab/protocols/engine"

// Shutdown stops a broker as SIGTERM does: the controller moves its partitions to other leaders before it exits.
type Shutdown struct{}

// Does returns the command as a verb phrase.
func (Shutdown) Does() string { return "shut down" }

// Controlled shutdown messages. In Kafka these are flags on the broker's heartbeat and its response.
type (
	// WantShutDown asks the controller to move leadership off the broker.
	WantShutDown struct{}
	// ShouldShutDown allows the broker to exit.
	ShouldShutDown struct{}
)

// Ended reports whether the broker has completed a controlled shutdown.
func (n *broker) Ended() bool { return n.exited }

// shutDown begins a controlled shutdown. The broker serves requests until the controller responds.
func (n *broker) shutDown(op engine.OpID, out *engine.Out) {
	n.shutdowns = append(n.shutdowns, op)
	if !n.registered {
		n.exit(out)
		return
	}
	out.Note("% begins a controlled shutdown.", n.ID)
	n.sendHeartbeat(out)
}

func (n *broker) exit(out *engine.Out) {
	if len(n.shutdowns) == 0 {
		return // the response is for an earlier incarnation
	}
	out.Note("% exits.", n.ID)
	for _, op := range n.shutdowns {
		out.Return(op, Done{})
	}
	n.shutdowns, n.exited = nil, true
	out.CancelTimer(heartbeat{})
}

// release fences a broker at its own request. Its session ends too, so it can register again as soon as it restarts.
func (n *controller) release(b engine.NodeID, out *engine.Out) {
	out.Note("% fences %, which is shutting down.", n.ID, b)
	out.Remember(brokerReleased, "", int64(b.Index()))
	out.CancelTimer(session{b})
	n.sessions, n.stopped = without(n.sessions, b), with(n.stopped, b)
	n.metadata.Live = without(n.metadata.Live, b)
	n.removeFromISRs(b, 0, out)
	n.publishMetadata(out)
	out.Send(b, ShouldShutDown{})
}
