package findings

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/search/random"
	"quorumlab/wasm/internal/schema"
)

const (
	drawnMax    = 10_000 // runs per request
	drawnRounds = 30     // rounds of commands and faults per run
	seedMax     = 1 << 52
)

func (f *finder) Draw(req *schema.Request) (*schema.RandomRuns, error) {
	h, err := f.job("draw", req.Args)
	if err != nil {
		return nil, err
	}
	first, err := number(req.Args[1:], "from", 1, seedMax)
	if err != nil {
		return nil, err
	}
	runs, err := number(req.Args[1:], "runs", 1, drawnMax)
	if err != nil {
		return nil, err
	}
	if first == 0 || runs == 0 || h.search == nil {
		return nil, say.Errorf("draw: expected from=, runs= and a starting run with no violation")
	}
	if len(h.bounds.Until) > 0 {
		return nil, say.Errorf("Random runs can only look for invariant violations, not for a goal.")
	}
	r, err := random.Search(h.within(sampleTime), h.from.Head().Protocol(), random.Options{From: h.from, First: uint64(first), Seeds: runs, Rounds: drawnRounds,
		Commands: h.bounds.Commands, Faults: h.bounds.Faults, Lock: h.bounds.Lock})
	if err != nil {
		return nil, err
	}
	var found *schema.SearchFinding
	if r.Finding != nil {
		h.drawn, h.result = r.Finding, nil
		found = &schema.SearchFinding{Name: r.Finding.Name, Text: engine.Plain(r.Finding.Text), Seed: first + r.Runs - 1}
	}
	return &schema.RandomRuns{Runs: r.Runs, Events: r.Events, Found: found}, nil
}
