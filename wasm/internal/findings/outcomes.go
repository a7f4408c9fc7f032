package findings

import (
	"strings"

	"quorumlab/protocols/analysis/tracing"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/search"
	"quorumlab/protocols/search/bounds"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/schema"
)

func (f *finder) Outcomes(r *schema.Request) (*schema.Valency, error) {
	q, err := bounds.Read(r.Body, f.protocol)
	if err != nil {
		return nil, err
	}
	v, err := search.Valency(q.From)
	if err != nil {
		return nil, say.Errorf("%s", strings.TrimPrefix(err.Error(), "search: "))
	}
	w := q.From.Head()
	counts := tracing.Deliveries(w)
	delivered := counts[w.Count()]
	var next []schema.ValencyStep
	for _, s := range v.Next {
		step := schema.ValencyStep{Outlook: schema.Outlook(s.Outlook), Line: sim.Line(s.Action), Node: s.Move.Node.String()}
		if s.Move.Kind == search.MoveDeliver {
			label := ""
			if l, ok := s.Move.Event.(interface{ Label() string }); ok {
				label = engine.Plain(l.Label())
			}
			step.ValencyMessage = &schema.ValencyMessage{From: s.Move.From.String(), Kind: engine.KindOf(s.Move.Event), Label: label,
				Waited: delivered - counts[s.Sent], Inert: s.Inert}
		}
		next = append(next, step)
	}
	return &schema.Valency{Outlook: schema.Outlook(v.Outlook), Next: next, Deliveries: delivered, Longest: tracing.LongestWait(w),
		States: v.States, Limit: search.ValencyStates}, nil
}
