package atlas

import "quorumlab/protocols/engine"

// A publisher forwards each report to every mirror. Lost reports are not resent.
type publisher struct {
	engine.Config[Params]
	Reports int
}

func (p *publisher) Step(in engine.Input, out *engine.Out) {
	if m, ok := in.Event.(Publish); ok {
		p.Reports++
		out.Send(in.From, Published{})
		out.Broadcast(p.Of('a'), m)
	}
	out.Stays()
}
