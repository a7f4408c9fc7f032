package hystrix

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/window"
)

// A state is a circuit breaker state.
type state uint8

const (
	closed   state = iota // allows all calls
	open                  // allows no calls until the sleep window ends, and then one
	halfOpen              // waiting for the result of the probe
)

// The outcomes that a circuit counts. Short-circuited calls are not counted.
const (
	succeeded = iota
	failed    // an error, a timeout or a thread pool rejection
	kinds
)

const (
	consecutiveMax = 5                  // consecutive failures that gobreaker tolerates
	tick           = engine.Millisecond // the resolution of Hystrix's clock
)

// A breaker is one circuit: HystrixCircuitBreakerImpl with its HealthCountsStream, or a gobreaker.CircuitBreaker.
type breaker struct {
	key       int
	of        string // names the shard in narration if each has its own circuit: " for s5"
	state     state
	sleepOver bool // the circuit is open and its sleep window has ended
	health    window.Window

	consecutive int // consecutive failures, for gobreaker
	generation  int // counts state changes; gobreaker ignores calls from an earlier generation

	allowed         int // calls allowed since it became half-open
	sinceClosed     int // calls completed since it last closed
	calls, minCalls int // when it last opened: the calls counted, and the minimum required
}

func newBreaker(key int, of string, p *Params, out *engine.Out) breaker {
	b := breaker{key: key, of: of, health: window.New(p.buckets(), kinds)}
	b.scheduleSnapshot(p, out)
	return b
}

// scheduleSnapshot starts the timer that ends the current bucket.
func (b *breaker) scheduleSnapshot(p *Params, out *engine.Out) {
	out.SetTimer(snapshot{b.key}, p.HealthSnapshot)
}

// allows reports whether a call may proceed, and records it if it is a probe (attemptExecution).
func (b *breaker) allows(p *Params) bool {
	switch {
	case b.state == closed:
		return true
	case b.state == open && b.sleepOver:
		b.transition(halfOpen)
		b.allowed = 1
		return true
	case b.state == halfOpen && p.AllProbe:
		b.allowed++
		return true
	}
	return false
}

func (b *breaker) transition(to state) {
	b.state, b.sleepOver, b.consecutive = to, false, 0
	b.generation++
}

// markResult closes or reopens a half-open circuit when any allowed call completes (markSuccess, markNonSuccess).
func (b *breaker) markResult(success bool, p *Params, out *engine.Out) {
	switch {
	case b.state != halfOpen:
	case success:
		b.close(p, out)
	default:
		out.Note("The probe fails, so the circuit% reopens for another %.", b.of, p.SleepWindow)
		out.Chapter("The probe% fails", b.of)
		out.Remember(circuitChanged, "", reopened)
		b.open(p, out)
	}
}

func (b *breaker) open(p *Params, out *engine.Out) {
	b.transition(open)
	out.SetTimer(sleep{b.key}, p.SleepWindow+tick) // Hystrix requires strictly more than the window to pass
}

// close closes the circuit and resets its counts (resetStream).
func (b *breaker) close(p *Params, out *engine.Out) {
	out.Note("The probe succeeds, so the circuit% closes.", b.of)
	out.Chapter("The circuit% closes", b.of)
	out.Remember(circuitChanged, "", reclosed)
	b.transition(closed)
	b.sinceClosed = 0
	if !p.KeepsWindow {
		b.health = window.New(p.buckets(), kinds)
	}
	b.scheduleSnapshot(p, out)
}

// add counts a completed call.
func (b *breaker) add(kind int, p *Params, out *engine.Out) {
	b.sinceClosed++
	b.health.Add(kind)
	if kind == succeeded {
		b.consecutive = 0
		return
	}
	if b.consecutive++; p.Rules == byGobreaker && b.state == closed && b.consecutive > consecutiveMax {
		out.Note("The circuit% opens after % consecutive failures.", b.of, b.consecutive)
		out.Chapter("The circuit% opens", b.of)
		out.Remember(circuitChanged, engine.Sprint("% calls in a row have failed", b.consecutive), opened)
		b.calls, b.minCalls = b.consecutive, consecutiveMax+1
		b.open(p, out)
	}
}

// checkHealth ends a bucket, and opens the circuit if the window has reached the volume and error thresholds.
func (b *breaker) checkHealth(p *Params, out *engine.Out) {
	b.scheduleSnapshot(p, out)
	b.health.Turn()
	errors := b.health.Sum(failed)
	calls := errors + b.health.Sum(succeeded)
	if b.state != closed || p.Rules != byHystrix || calls == 0 || calls < p.RequestVolumeThreshold && !p.NoVolume || errors*100/calls < p.ErrorThresholdPercentage {
		out.Stays()
		return
	}
	out.Note("The circuit% opens: % of % in the rolling window failed.", b.of, errors, say.Count(calls, "call", "calls"))
	out.Chapter("The circuit% opens", b.of)
	if out.Explains() {
		out.Remember(circuitChanged, engine.Sprint("% of % calls in the rolling window have failed", errors, calls), opened)
	}
	b.calls, b.minCalls = calls, p.RequestVolumeThreshold
	b.open(p, out)
}
