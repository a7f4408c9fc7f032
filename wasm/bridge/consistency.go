package bridge

import (
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/history"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/phrase"
	"quorumlab/wasm/internal/schema"
)

// Consistency returns which consistency models the history meets.
func (s *session) Consistency(r *schema.Request) (*schema.ConsistencyResponse, error) {
	m, ops, seen, err := s.historyAt(r.Args)
	if err != nil {
		return nil, err
	}
	if m.Accesses == nil {
		return nil, say.Errorf("consistency: the protocol's operations are not reads and writes of keys")
	}
	if s.judge(m, ops, seen); s.verdict.judge != nil {
		return &schema.ConsistencyResponse{Judging: true}, nil
	}
	reports := history.Survey(m, seen, &s.verdict.found)
	if why := scenario.EmptyHistory(ops); why != "" {
		for i := range reports {
			reports[i] = history.Report{Model: reports[i].Model, Outcome: history.NotChecked}
		}
		reports[0].Text = why
	}
	models := make([]schema.ModelReport, len(reports))
	for i, x := range reports {
		models[i] = schema.ModelReport{Name: string(x.Model), Outcome: schema.ModelOutcome(x.Outcome), Says: x.Text,
			Implied: x.Implied, Strongest: x.Strongest}
		for _, op := range x.Witness {
			models[i].Witness = append(models[i].Witness, witnessOf(&ops[op]))
		}
	}
	return &schema.ConsistencyResponse{Models: models}, nil
}

func witnessOf(o *sim.Op) schema.Witness {
	w := schema.Witness{Client: o.Client.String(), Call: phrase.Call(o.In), Event: max(o.Call, o.Return)}
	if !o.Open() {
		w.Answer = new(phrase.Result(o.Out))
	}
	return w
}
