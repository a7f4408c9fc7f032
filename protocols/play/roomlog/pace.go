package roomlog

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// Limits of a pace entry.
const (
	SpansMax  = listMax / 2
	SpanMsMax = 60_000 // ms of room time that one may take
)

// paceWait is how long, in µs of room time, a clock at automatic speed waits for a pace before it goes on at its plain speed.
const paceWait = 1_500_000

// A Pace says how fast each part of a run plays, and where playback stops. It follows from the run's story, which only a simulation knows,
// so the first driver who has computed it says so in the log. It lasts until someone acts or the room turns to another branch.
type Pace struct {
	From, To engine.Time
	Stops    bool // playback stops at To

	spans []int // in pairs: µs of virtual time, and the ms of room time that they take
}

// Pace returns the pace of the branch shown, or nil.
func (r *Room) Pace() *Pace { return r.pace }

// Auto reports whether the pace sets the speed.
func (r *Room) Auto() bool { return r.clock().auto }

// setPace takes a pace, unless its author did not know the branch's last act.
func (r *Room) setPace(e *Entry) Void {
	switch v := r.current(e); {
	case v.Reason != "":
		return v
	case e.Upto < r.shown().last():
		return void(Stale, "A newer action has changed the run.")
	case !r.onBranch(e.At) || len(e.Spans)%2 == 1 || len(e.Spans) > 2*SpansMax:
		return void(Malformed, "A pace needs a start time and at most %d spans.", SpansMax)
	}
	p := &Pace{From: e.At.At, To: e.At.At, Stops: e.Hold, spans: e.Spans}
	for i := 0; i < len(e.Spans); i += 2 {
		if p.To += engine.Time(e.Spans[i]); e.Spans[i] < 1 || e.Spans[i+1] < 1 || e.Spans[i+1] > SpanMsMax || p.To > r.last().At {
			return void(Malformed, "Each span must last from 1 to %d ms, and end before the branch does.", SpanMsMax)
		}
	}
	r.repace(p)
	return Void{}
}

// repace gives the clock another pace, or none, from where it stands.
func (r *Room) repace(p *Pace) {
	now, running := r.now(), r.Running()
	r.pace = p
	switch {
	case r.until.N > 0:
		r.stand(now, r.clock().playing)
	case running:
		r.resume(now)
	default:
		r.halt(now)
	}
}

// resume lets the clock run from a position, up to where the pace stops it.
func (r *Room) resume(from sim.Position) {
	r.halt(from)
	s := r.clock()
	s.playing = true
	switch p := r.pace; {
	case p == nil && s.auto:
		s.wait = paceWait
	case p != nil && p.Stops && from.At < p.To:
		s.stop = sim.Position{At: p.To, Place: All}
	}
}

// after returns the time that playback reaches from t in so many µs of room time. If the pace ends first, left is what remains of them.
func (p *Pace) after(t engine.Time, elapsed int64) (_ engine.Time, left int64) {
	if p == nil || t < p.From {
		return t, elapsed
	}
	end := p.From
	for i := 0; i < len(p.spans); i += 2 {
		length, lasts := int64(p.spans[i]), 1000*int64(p.spans[i+1])
		if end += engine.Time(length); t >= end {
			continue
		}
		needs := int64(end-t) * lasts / length
		if elapsed < needs {
			return t + engine.Time(elapsed*length/lasts), 0
		}
		t, elapsed = end, elapsed-needs
	}
	return t, elapsed
}
