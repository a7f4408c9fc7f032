package trials

import (
	"maps"
	"strconv"
	"strings"

	"quorumlab/protocols/analysis/experiment"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/play/challenge"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/findings"
	"quorumlab/wasm/internal/schema"
)

// partMax limits the trials per request.
const partMax = 100_000

// separator is the line between the parts of a body.
const separator = "----\n"

// A poolWorker is one worker of the pool. It caches the last experiment, since consecutive requests usually share it.
type poolWorker struct {
	protocol func(string) *engine.Protocol

	text       string
	experiment *experiment.Experiment
}

// Verbs returns the request handlers of this package and of package findings.
func Verbs(protocol func(name string) *engine.Protocol) map[string]bridge.Verb {
	p := &poolWorker{protocol: protocol}
	verbs := findings.Verbs(protocol)
	maps.Copy(verbs, schema.Verbs[bridge.Verb](schema.ServeTrial(p)))
	return verbs
}

// numbers parses a request's arguments as integers, each with its own maximum.
func numbers(verb string, args []string, most ...uint64) ([]uint64, error) {
	if len(args) != len(most) {
		return nil, say.Errorf("%s: expected %d numbers, not %d", verb, len(most), len(args))
	}
	ns := make([]uint64, len(args))
	for i, a := range args {
		n, err := strconv.ParseUint(a, 10, 64)
		if err != nil || n > most[i] {
			return nil, say.Errorf("%s: expected an integer up to %d, not %s", verb, most[i], engine.Quote(a))
		}
		ns[i] = n
	}
	return ns, nil
}

// seedMax keeps all seeds of a request exactly representable in JavaScript.
const seedMax = 1 << 52

// read parses a body into its experiment and the sum of its samples.
func (p *poolWorker) read(body string) (e *experiment.Experiment, sum experiment.Sample, err error) {
	samples, text, ok := strings.Cut(body, separator)
	if !ok {
		return nil, sum, say.Errorf("expected samples and an experiment, separated by a ---- line")
	}
	if p.experiment == nil || p.text != text {
		if e, err = experiment.Parse(text, p.protocol); err != nil {
			return nil, sum, err
		}
		p.text, p.experiment = text, e
	}
	for line := range strings.Lines(samples) {
		s, err := p.experiment.ParseSample(line)
		if err != nil {
			return nil, sum, err
		}
		sum.Add(&s)
	}
	return p.experiment, sum, nil
}

func (p *poolWorker) Part(r *schema.Request) (*schema.ExperimentSample, error) {
	e, sum, err := p.read(r.Body)
	if err != nil {
		return nil, err
	}
	ns, err := numbers("part", r.Args, uint64(len(e.Values)-1), seedMax, partMax)
	if err != nil {
		return nil, err
	}
	x := int(ns[0])
	s, err := e.Part(x, ns[1], ns[2])
	if err != nil {
		return nil, err
	}
	sum.Add(&s)
	var measures []schema.Estimate
	for m := range e.Measures {
		is := e.Estimate(m, &sum)
		measures = append(measures, schema.Estimate{Value: is.Value, Low: is.Low, High: is.High, Near: e.Near(x, m, &sum)})
	}
	return &schema.ExperimentSample{Sum: sum.String(), Trials: sum.Trials, Cut: sum.Cut, Measures: measures}, nil
}

func (p *poolWorker) One(r *schema.Request) (*schema.ExampleTrial, error) {
	e, sum, err := p.read(r.Body)
	if err != nil {
		return nil, err
	}
	ns, err := numbers("one", r.Args, uint64(len(e.Values)-1), uint64(len(e.Measures)-1), seedMax, partMax)
	if err != nil {
		return nil, err
	}
	seed, found, err := e.One(int(ns[0]), int(ns[1]), &sum, ns[2], ns[3])
	if err != nil || !found {
		return &schema.ExampleTrial{}, err
	}
	return &schema.ExampleTrial{Seed: &seed, Scenario: e.Text(int(ns[0]), seed)}, nil
}

func (p *poolWorker) Seeds(r *schema.Request) (*schema.SeedBatch, error) {
	c, acts, err := challenge.ParseTried(r.Body, p.protocol)
	if err != nil {
		return nil, err
	}
	ns, err := numbers("seeds", r.Args, uint64(c.Rules.Seeds), uint64(c.Rules.Seeds))
	if err != nil {
		return nil, err
	}
	first, last := int(ns[0]), int(ns[1])
	if first < 1 || last < first {
		return nil, say.Errorf("seeds: expected 1 <= FIRST <= LAST, not %d and %d", first, last)
	}
	t, err := c.JudgeSeeds(acts, first, last)
	if err != nil {
		return nil, err
	}
	for !t.Step(1 << 20) {
	}
	v := t.Verdict()
	batch := &schema.SeedBatch{Passed: v.Passed}
	if !v.Reached {
		batch.FailedSeed = &schema.FailedSeed{Seed: first + v.Passed, Verdict: convert.Verdict(&v), Scenario: t.Run()}
	}
	return batch, nil
}
