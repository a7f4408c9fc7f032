package rpc

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/window"
)

// A throttle rejects calls before they are sent (Site Reliability Engineering, chapter 21, "Client-Side Throttling"). The rejection
// probability is (requests − K·accepts) ÷ (requests + 1), counted over the last 2 minutes.
type throttle struct {
	counts  window.Window
	turning bool
	empty   int // seconds since the last call
}

// The throttle's counters, and the length of its window.
const (
	requests = iota
	accepts
	counted

	throttleSeconds = 120
)

// rejects counts a call and reports whether to reject it locally. K is in millionths.
func (t *throttle) rejects(k engine.PerMillion, out *engine.Out) bool {
	if k == 0 {
		return false
	}
	if !t.turning {
		t.counts, t.turning = window.New(throttleSeconds, counted), true
		out.SetTimer(turn{}, engine.Second)
	}
	t.empty = 0
	t.counts.Add(requests)
	requested, accepted := int64(t.counts.Sum(requests)), int64(t.counts.Sum(accepts))
	return bernoulli(requested*1_000_000-int64(k)*accepted, (requested+1)*1_000_000, out)
}

// record counts a response as accepted unless the service rejected the call.
func (t *throttle) record(s Status) {
	if t.turning && s != statusUnavailable && s != statusExhausted {
		t.counts.Add(accepts)
	}
}

// turn advances the window by 1 s. The timer stops once the window is empty.
func (t *throttle) turn(out *engine.Out) {
	t.counts.Turn()
	if t.empty++; t.empty > throttleSeconds {
		*t = throttle{}
		return
	}
	out.SetTimer(turn{}, engine.Second)
}
