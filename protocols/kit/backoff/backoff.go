// Package backoff computes retry delays with exponential backoff and jitter. It is a building block for engines: a delay is a distribution
// for Out.SetTimerIn to sample.
//
//	out.SetTimerIn(again{call}, c.pauses.Next(backoff.Rules{Jitter: p.Jitter, First: p.Backoff, Cap: p.Cap}, out))
//
// The strategies come from "Exponential Backoff And Jitter" (AWS Architecture Blog, 2015), as implemented in its simulator
// (aws-samples/aws-arch-backoff-simulator), and from gRPC's proposal A6, with the jitter of its later versions. The simulator's exponential
// delays start at twice its base, so a base of 5 ms corresponds to a First of 10 ms here, or 5 ms for decorrelated jitter.
package backoff

import "quorumlab/protocols/engine"

// The strategies, for a parameter tagged oneof:"none exponential equal full decorrelated grpc". The nominal delay d doubles with each
// retry, up to the cap.
const (
	None         = "none"         // 0ms
	Exponential  = "exponential"  // d
	Equal        = "equal"        // d/2 to d
	Full         = "full"         // 0ms to d
	Decorrelated = "decorrelated" // between First and 3 times the previous delay, up to the cap
	GRPC         = "grpc"         // d ± 20%
)

// Rules configures the backoff.
type Rules struct {
	Jitter     string // one of the strategies above
	First, Cap engine.Duration
	Multiplier engine.PerMillion // of the nominal delay, with each retry; 0 doubles it
}

func (r Rules) grow(d engine.Duration) engine.Duration {
	if r.Multiplier == 0 {
		return 2 * d
	}
	return d * engine.Duration(r.Multiplier) / 1_000_000
}

// Pauses is the backoff state of one call. The zero value is a call that has not been retried.
type Pauses struct {
	Made int
	Last engine.Duration // the previous delay, for decorrelated jitter
}

// Next returns the delay before the next attempt.
func (p *Pauses) Next(r Rules, out *engine.Out) engine.Dist {
	d := min(r.First, r.Cap)
	for i := 0; i < p.Made && d > 0 && d < r.Cap; i++ {
		d = min(r.grow(d), r.Cap)
	}
	p.Made++
	switch r.Jitter {
	case Exponential:
		return engine.Exactly(d)
	case Equal:
		return engine.Between(d/2, d)
	case Full:
		return engine.Between(0, d)
	case Decorrelated:
		p.Last = min(r.Cap, out.Draw(engine.Between(r.First, 3*max(p.Last, r.First))))
		return engine.Exactly(p.Last)
	case GRPC:
		return engine.Between(d-d/5, d+d/5)
	}
	return engine.Dist{}
}
