package bridge

import (
	"quorumlab/protocols/engine"
	"quorumlab/wasm/internal/schema"
)

// Lines returns the lines of a program that event k executed.
func (s *session) Lines(r *schema.Request) (*schema.LinesResponse, error) {
	k, err := eventOf(r.Args, 0)
	if err != nil {
		return nil, err
	}
	lines, err := s.rec.Lines(k)
	if err != nil {
		return nil, err
	}
	out := &schema.LinesResponse{}
	for _, l := range lines {
		out.Lines = append(out.Lines, schema.ExecutedLine{Line: l.Line, Effect: engine.Plain(l.Effect)})
	}
	return out, nil
}
