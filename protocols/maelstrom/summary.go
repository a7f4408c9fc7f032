package maelstrom

import (
	"slices"
	"time"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/check"
)

// A summary adds up the runs of full length.
type summary struct {
	runs, passed    int
	ops, succeeded  int
	messages        int
	betweenServers  int
	medians         []time.Duration
	latencyMax      time.Duration
	uncheckedReason string // of the first run that was not checked
	failedWith      int    // the messages of the first failure, before it was shortened

	shown *attempt // only one is kept, because a trace can be large
}

func (s *summary) add(a *attempt) {
	s.runs++
	if a.decisive == nil {
		s.passed++
	} else if s.uncheckedReason == "" {
		s.uncheckedReason = a.decisive.Text
	}
	s.ops += len(a.Ops)
	for i := range a.Ops {
		if a.Ops[i].Outcome == trace.OK {
			s.succeeded++
		}
	}
	s.messages += len(a.Messages)
	s.betweenServers += betweenServers(a.Run)
	if a.latency != nil {
		s.medians = append(s.medians, a.latency.Median)
		s.latencyMax = max(s.latencyMax, a.latency.Max)
	}
	if s.shown == nil || interest(a) > interest(s.shown) {
		s.shown = a
	}
}

// interest ranks the runs that could stand for a test without a failure. A run that could not be decided takes the verdict away, but
// one that happened to exercise nothing does not.
func interest(a *attempt) int {
	switch {
	case a.hitLimit():
		return 3
	case a.decisive == nil:
		return 1
	case check.Idle(a.decisive):
		return 0
	}
	return 2
}

// betweenServers counts the messages that Maelstrom's servers.msgs-per-op counts: those to and from services too.
func betweenServers(run *trace.Run) (count int) {
	isClient := map[string]bool{}
	for _, name := range run.Clients {
		isClient[name] = true
	}
	for i := range run.Messages {
		if m := &run.Messages[i]; !isClient[m.From] && !isClient[m.To] {
			count++
		}
	}
	return count
}

func (s *summary) medianLatency() time.Duration {
	return slices.Sorted(slices.Values(s.medians))[len(s.medians)/2]
}
