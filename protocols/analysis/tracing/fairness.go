package tracing

import "quorumlab/protocols/sim"

type (
	deliveriesForm  struct{}
	longestWaitForm struct{}
)

// Deliveries counts the messages that nodes have received: element k is the count after event k. It is nil if the run has no trace.
func Deliveries(w *sim.World) []int {
	t := w.Past()
	if t == nil {
		return nil
	}
	counts := make([]int, w.Count()+1)
	for k := sim.EventID(1); k <= w.Count(); k++ {
		if counts[k] = counts[k-1]; t.Event(k).Kind == sim.KindRecv {
			counts[k]++
		}
	}
	return counts
}

// LongestWait returns the most deliveries that took place while one message was in flight, including those that still are. It measures
// the fairness of a schedule without a clock.
func LongestWait(w *sim.World) (longest int) {
	counts := Deliveries(w)
	if counts == nil {
		return 0
	}
	for k := sim.EventID(1); k <= w.Count(); k++ {
		if e := w.Past().Event(k); e.Kind == sim.KindRecv {
			longest = max(longest, counts[k-1]-counts[e.Cause])
		}
	}
	for _, m := range w.InFlight() {
		longest = max(longest, counts[w.Count()]-counts[m.Cause])
	}
	return longest
}

func deliveriesGoal() sim.Reading {
	return sim.Reading{Name: "deliveries", Label: "messages delivered", Help: "how many messages nodes have received", Says: "messages delivered",
		Form: deliveriesForm{}, Value: func(w *sim.World, _ any) int64 { return int64(Deliveries(w)[w.Count()]) }}
}

func longestWaitGoal() sim.Reading {
	return sim.Reading{Name: "longest-wait", Label: "longest wait, in deliveries", Help: "the most deliveries that took place while one message was in flight",
		Says: "longest wait of a message, in deliveries", Form: longestWaitForm{}, Value: func(w *sim.World, _ any) int64 { return int64(LongestWait(w)) }}
}
