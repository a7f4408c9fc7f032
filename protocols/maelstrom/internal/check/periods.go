package check

import (
	"slices"
	"time"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
)

const (
	// A write counts as invisible once this many reads have missed one that had this long to arrive, besides the network's latency.
	missesMin = 10
	delayMin  = time.Second

	silenceMin = 5 * time.Second // in a shorter run, nodes may only be waiting for their first round of gossip
)

// ampleTime returns a function that reports whether a write had ample time, without any fault, to reach the node of a read.
func ampleTime(run *trace.Run) func(write, read *trace.Op) bool {
	faults, delay := faultPeriods(run), spreadTime(run)
	if delay == 0 {
		faults = nil // there was no message to stop
	}
	return func(write, read *trace.Op) bool {
		return write.Return <= read.Call-delay && !faults.overlap(write.Call, read.Return)
	}
}

// spreadTime returns how long a write may take to reach all nodes. It is 0 if they never communicate.
func spreadTime(run *trace.Run) time.Duration {
	if run.End >= silenceMin && !nodesCommunicate(run) {
		return 0
	}
	return delayMin + 2*medianTransit(run) // a write can take two hops
}

// medianTransit returns how long a message among nodes and services usually travelled, or 0 if there was none.
func medianTransit(run *trace.Run) time.Duration {
	var transits []time.Duration
	for m := range internalMessages(run, 0) {
		end := run.End
		if m.Fate != trace.InFlight {
			end = run.Steps[m.Landed].At
		}
		transits = append(transits, end-sentAt(run, m))
	}
	if len(transits) == 0 {
		return 0
	}
	slices.Sort(transits)
	return transits[len(transits)/2]
}

// A faultPeriod is a time during which a link was cut, or a node was down or paused.
type faultPeriod struct {
	from, to time.Duration
	stopped  string // the node, or "" for a link
}

type periods []faultPeriod

// overlap reports whether any fault was in effect between two times.
func (all periods) overlap(from, to time.Duration) bool {
	return slices.ContainsFunc(all, func(p faultPeriod) bool { return p.from <= to && p.to >= from })
}

// stop reports whether a node was down or paused between two times.
func (all periods) stop(node string, from, to time.Duration) bool {
	return slices.ContainsFunc(all, func(p faultPeriod) bool { return p.stopped == node && p.from <= to && p.to >= from })
}

func faultPeriods(run *trace.Run) (all periods) {
	open := map[string][]int{} // indexes of all, by the verb that ends them
	for _, step := range run.Steps {
		if step.Kind != recording.Inject {
			continue
		}
		end, p := "heal", faultPeriod{from: step.At, to: trace.Never}
		switch verb := step.Fault.Verb; verb {
		case "heal", "restart", "resume":
			for _, i := range open[verb] {
				all[i].to = step.At
			}
			delete(open, verb)
			continue
		case "crash":
			end, p.stopped = "restart", step.Fault.Groups[0][0]
		case "pause":
			end, p.stopped = "resume", step.Fault.Groups[0][0]
		}
		open[end] = append(open[end], len(all))
		all = append(all, p)
	}
	return all
}
