package fleet

import "quorumlab/protocols/engine"

// A Service is the application part of an instance: it serves calls until it exits. It is embedded in a node's state.
type Service struct {
	stopping     engine.OpID // the pending Stop command
	stops        bool
	ended        bool
	deregistered bool // the registry acknowledged the Stop
	served       int
}

// GoodbyeTimeout is how long a stopping instance waits for the registry. It matches a Kubernetes pod's default grace period.
const GoodbyeTimeout = 30 * engine.Second

// Step handles calls and shutdown. It returns false if the engine must also handle the input, as with the first Stop, after which the engine
// deregisters the instance.
func (s *Service) Step(id engine.NodeID, in engine.Input, out *engine.Out) (done bool) {
	if s.ended {
		out.Stays()
		return true
	}
	switch e := in.Event.(type) {
	case Request:
		s.served++
		out.Send(in.From, Response(e))
		out.Stays()
		return true
	case Stop:
		if s.stops {
			out.Return(in.Op, Stopped{})
			return true
		}
		s.stops, s.stopping = true, in.Op
		out.SetTimer(goodbye{}, GoodbyeTimeout)
		out.Note("% starts a graceful shutdown and asks to be deregistered.", id)
		return false
	case goodbye:
		out.Note("% exits: its deregistration was not acknowledged in time.", id)
		s.end(out)
		return true
	}
	return false
}

// Stops reports whether the instance is shutting down and so must not register again.
func (s *Service) Stops() bool { return s.stops }

// Leave exits the process after the registry has acknowledged the deregistration. It does nothing unless the instance is stopping.
func (s *Service) Leave(out *engine.Out) {
	if !s.ended { // otherwise the Stop has already returned without it
		s.deregistered = s.stops
	}
	s.Abandon(out)
}

// Abandon ends a stopping process without an acknowledged deregistration.
func (s *Service) Abandon(out *engine.Out) {
	if s.stops && !s.ended {
		out.CancelTimer(goodbye{})
		s.end(out)
	}
}

func (s *Service) end(out *engine.Out) {
	s.ended = true
	out.Return(s.stopping, Stopped{})
}

// Ended reports whether the process has exited. It implements engine.Ender.
func (s *Service) Ended() bool { return s.ended }

func (s *Service) service() *Service { return s }

// View draws an instance with the given status, which is the instance's own view of its registration.
func (s *Service) View(v *engine.View, status string) {
	v.Tier(2)
	v.Status(status)
	if s.ended {
		v.Status(Ended)
	}
	v.Field("calls served", s.served)
}
