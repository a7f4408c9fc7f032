package abd

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/register"
)

// View draws a server, its copy and the operation that it serves.
func (s *server) View(v *engine.View) {
	v.Epoch(int64(s.seq.Clock))
	switch o := s.serves; {
	case o == nil:
		v.Status("ready")
	case o.Recording:
		v.Status("recording")
		v.Tally("% of % acks", len(o.Heard), len(s.Of('n')))
	default:
		v.Status("querying")
		v.Tally("% of % responses", len(o.Heard), len(s.Of('n')))
	}
	v.Field("value", register.Text(s.value))
	v.Field("timestamp", s.seq.String())
	if s.serves != nil {
		v.Field("current request", s.serves.Req.String())
	}
	for _, o := range s.waiting {
		v.Field("queued request", o.Req.String())
	}
	if !v.Brief() {
		v.Widget(s.drawCopy(new(engine.Card), int64(s.seq.Clock)))
	}
}
