package survey

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/internal/explain/sandbox"
)

const (
	// timeoutsMax is how many times in a row a timeout may have to expire before the cluster reacts.
	timeoutsMax = 4
	// horizonSettles is how many of the sandbox's settling times a cluster gets to recover by itself, at least.
	horizonSettles = 10
	// factorMax bounds the effect of a count on the horizon.
	factorMax = 4

	warmupMax  = 5 * engine.Minute
	settledMax = 30 * engine.Minute
)

// A pace is the time scale of a configuration. A sandbox declares its times for its own settings, and real ones are often slower.
type pace struct {
	ready   engine.Time     // when the cluster has reached its steady state
	settle  engine.Duration // the sandbox's own; no run ends earlier after an incident
	settled engine.Duration // the same for these settings
	horizon engine.Duration // how long after an incident the survey looks for late harm, or for recovery
}

// paceOf scales a sandbox's times by how much a cluster's settings exceed the usual ones.
func paceOf(c, usual *scenario.Cluster) pace {
	settle, warmup := sandbox.Settle(c.Protocol), c.Protocol.Sandbox.Warmup
	ready, settled, factor := warmup, settle, 1
	fields, _ := engine.Describe(c.Protocol.Params)
	for _, f := range append(fields, engine.Field{Name: "latency"}) {
		now, was := c.Setting(f.Name), usual.Setting(f.Name)
		if now == was {
			continue
		}
		if n, err := strconv.Atoi(now); err == nil { // it may multiply a time, as ZooKeeper's syncLimit does
			if m, _ := strconv.Atoi(was); m > 0 {
				factor = max(factor, min(factorMax, (n+m-1)/m))
			}
			continue
		}
		ready = max(ready, stretch(warmup, longest(was), longest(now)))
		settled = max(settled, stretch(settle, longest(was), longest(now)))
	}
	for _, in := range c.Protocol.Sandbox.Incidents {
		if in.Missed != nil { // a later start would miss its phase
			ready = warmup
		}
	}
	settled = min(settled, max(settle, settledMax))
	return pace{engine.Time(min(ready, max(warmup, warmupMax))), settle, settled, engine.Duration(factor) * max(horizonSettles*settle, 3*settled)}
}

// longest returns the upper end of a duration or a distribution, or 0 for any other value.
func longest(value string) engine.Duration {
	d, err := engine.ParseDist(value)
	if err != nil {
		return 0
	}
	_, most := d.Range()
	return min(most, timeoutsMax*d.Median())
}

// stretch returns how long something that usually takes d can take when a setting grows from was to now.
func stretch(d, was, now engine.Duration) engine.Duration {
	if now <= was || d < engine.Millisecond {
		return d
	}
	long := d + 2*now
	if was > 0 {
		percent := min(now*100/was, 1<<20)
		long = min(d*percent/100, d+timeoutsMax*(now-was))
	}
	half := d / 2 // a round number of these is easier to read
	return max(d, (long+half/2)/half*half)
}
