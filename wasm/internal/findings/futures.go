package findings

import (
	"cmp"
	"strconv"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/search/futures"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/schema"
)

const (
	futuresMax    = 10_000 // per request
	futureSeedMax = 1_000_000_000 - futuresMax
)

func (f *finder) Futures(r *schema.Request) (*schema.Futures, error) {
	h, k, err := f.resultEvent("futures", r.Args)
	if err != nil {
		return nil, err
	}
	n, err := number(r.Args[2:], "n", 1, futuresMax)
	if err != nil {
		return nil, err
	}
	from, err := number(r.Args[2:], "from", 1, futureSeedMax)
	if err != nil {
		return nil, err
	}
	var s futures.Share
	for ctx := h.within(sampleTime); s.N == 0 || s.N < n && ctx.Err() == nil; {
		one, err := h.result.futures.Chance(k, uint64(max(from, 1)+s.N), 1, futures.Horizon)
		if err != nil {
			return nil, err
		}
		s = futures.Share{N: s.N + 1, Bad: s.Bad + one.Bad, Cut: s.Cut + one.Cut, Good: cmp.Or(s.Good, one.Good), Broken: cmp.Or(s.Broken, one.Broken)}
	}
	return &schema.Futures{Bad: s.Bad, Cut: s.Cut, N: s.N, Good: s.Good, Broken: s.Broken}, nil
}

func (f *finder) Future(r *schema.Request) (*schema.Future, error) {
	h, k, err := f.resultEvent("future", r.Args)
	if err != nil {
		return nil, err
	}
	seed, err := number(r.Args[2:], "seed", 1, futureSeedMax)
	if err != nil {
		return nil, err
	}
	one, err := h.result.futures.Future(k, max(seed, 1), futures.Horizon)
	if err != nil {
		return nil, err
	}
	_, rest := h.written(one.Actions, h.result.fork, one.Until)
	return &schema.Future{Rest: rest, From: one.From.String()}, nil
}

// resultEvent parses a request's search ID and event number.
func (f *finder) resultEvent(verb string, args []string) (*job, sim.EventID, error) {
	h, err := f.job(verb, args)
	if err != nil {
		return nil, 0, err
	}
	if h.result == nil {
		return nil, 0, say.Errorf("%s: there is no counterexample yet; request tell first", verb)
	}
	k, err := strconv.ParseUint(append(args, "")[1], 10, 32)
	if err != nil {
		return nil, 0, say.Errorf("%s: expected an event number", verb)
	}
	if h.result.futures == nil {
		h.result.futures = futures.Of(h.result.run.Recording())
	}
	return h, sim.EventID(k), nil
}
