package story

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

const (
	ticksMax     = 200
	lostTicksMax = 40 // lost operations that have a tick even if the sample would skip them
)

// A Tick is a client operation on the timeline.
type Tick struct {
	Call, Return engine.Time // Return is 0 if the operation is open
	Failed       bool
	Lost         engine.Time // from when it counts as lost, or 0
}

// sample returns the operations up to the last event, and the distance between those that get a tick. That is a power of two, so
// ticks only thin out as the run grows.
func (t *Teller) sample() (ops []sim.Op, stride int) {
	ops = t.head.Ops()
	for len(ops) > 0 && ops[len(ops)-1].Call > t.Last {
		ops = ops[:len(ops)-1]
	}
	stride = 1
	for len(ops) > ticksMax && len(ops) > stride*(ticksMax-lostTicksMax) {
		stride *= 2
	}
	return ops, stride
}

func (t *Teller) ticks(lostAt map[engine.OpID]engine.Time) (ticks []Tick) {
	ops, stride := t.sample()
	for i := range ops {
		o := &ops[i]
		at, lost := lostAt[o.ID]
		if i%stride != 0 && !lost || o.Call > t.Last {
			continue
		}
		tick := Tick{Call: o.CallAt}
		if !o.Open() && o.Return <= t.Last {
			tick.Return, tick.Failed = max(1, o.ReturnAt), !o.Succeeded()
		}
		if lost {
			tick.Lost = max(1, at, tick.Return)
		}
		ticks = append(ticks, tick)
	}
	return ticks
}
