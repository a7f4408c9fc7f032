package atlas

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/station"
)

// Params are the settings of a cluster line.
type Params struct {
	Step   engine.Duration `help:"the step size: the interval that each data point covers" min:"1s" max:"1h"`
	Report engine.Duration `help:"how often an instance reports its metrics; 0ms means once per step" min:"0ms" max:"1h"`
	Meters string          `help:"which metrics instances report: all (request rates, latency and CPU) or only counters (request rates)" oneof:"all counters"`
	Rollup string          `help:"how mirrors roll up data: node drops the nf.node tag and sums across nodes, as Atlas does for older data; averages also replaces the latency histogram with the mean of the nodes’ p99s (not an Atlas feature)" oneof:"none node averages"`

	Work     engine.Dist     `help:"the service time of a request (our default)" max:"1h"`
	Workers  int             `help:"how many requests an instance serves concurrently (our default)" min:"1" max:"1000"`
	Queue    int             `help:"how many requests can queue at an instance (our default)" min:"0" max:"1000000"`
	Patience engine.Duration `help:"how long a client waits for a response (our default)" alias:"client-timeout" min:"1ms" max:"1h"`

	LastValue bool `mistake:"a mirror treats rates as gauges and keeps only the last one in each step"`
}

// The values of Params.Meters and Rollup.
const (
	all      = "all"
	counters = "counters"

	none     = "none"
	byNode   = "node"
	averages = "averages"
)

func defaults() Params {
	const ms = engine.Millisecond
	return Params{Step: engine.Minute, Meters: all, Rollup: none, Work: engine.LongTail(20*ms, 200*ms), Workers: 4, Queue: 100, Patience: 10 * engine.Second}
}

func (p *Params) station() station.Rules {
	return station.Rules{Workers: p.Workers, Queue: p.Queue}
}

func (p *Params) report() engine.Duration {
	if p.Report == 0 {
		return p.Step
	}
	return p.Report
}
