package roomlog

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// Spans of room time, in µs.
const (
	LeaseMax    = 5_000_000  // that one gap between entries adds at most
	LookBackMax = 2_000_000  // that "at what I saw" reaches back at most
	keptFor     = 10_000_000 // that displays may lag
)

// SpeedMax bounds both numbers of a speed: a room runs at 1/100 to 100 times its own time.
const SpeedMax = 100

// A segment is a stretch of room time with one rule for the clock.
type segment struct {
	from     int64 // room time at which it began
	branch   int
	base     sim.Position // where the clock stood then
	playing  bool
	num, den int          // µs of virtual time that pass in so many of room time
	stop     sim.Position // the clock runs no further. Invariant: it is not before base

	auto bool // the pace sets the speed, as far as it reaches
	pace *Pace
	wait int64 // room time that passes before the clock moves
}

// at is the clock: the position at a room time.
func (s *segment) at(e int64) sim.Position {
	if !s.playing || e <= s.from+s.wait {
		return s.base
	}
	t, elapsed := s.base.At, e-s.from-s.wait
	if s.auto {
		t, elapsed = s.pace.after(t, elapsed)
	}
	if t += engine.Time(elapsed * int64(s.num) / int64(s.den)); t == s.base.At { // less than a microsecond has passed: nothing more has happened
		return s.base
	}
	return earlier(sim.Position{At: t, Place: All}, s.stop)
}

// tick lets room time go on to the stamp of an entry. A step back adds nothing and is the new reference, so the room does not
// freeze until a clock catches up; a leap adds a lease, as does a server that was down, or a night.
func (r *Room) tick(t int64) {
	if r.n > 0 {
		r.e = r.Horizon(t)
	}
	r.t = t
}

// Horizon is the room time at a moment of the log's clock, µs since 1970, if the log is complete up to then.
func (r *Room) Horizon(t int64) int64 { return r.e + min(max(t-r.t, 0), LeaseMax) }

// Moment is the room time at a moment of the log's clock that a display has come to. A display lags, so that is often before
// the last entry.
func (r *Room) Moment(t int64) int64 { return r.Horizon(t) - min(max(r.t-t, 0), LookBackMax) }

func (r *Room) clock() *segment { return &r.segments[len(r.segments)-1] }

// now is where the clock stands.
func (r *Room) now() sim.Position { return r.clock().at(r.e) }

// Running tells whether the clock moves.
func (r *Room) Running() bool { return r.clock().playing && r.now().Before(r.clock().stop) }

// Speed is how many µs of virtual time pass in how many of room time.
func (r *Room) Speed() (num, den int) { return r.clock().num, r.clock().den }

// stand begins a segment at a position; speed, branch and stop stay.
func (r *Room) stand(p sim.Position, playing bool) {
	s := *r.clock()
	s.from, s.base, s.playing, s.pace, s.wait = r.e, p, playing, r.pace, 0
	r.segments = append(r.segments, s)
	for len(r.segments) > 1 && r.segments[1].from < r.e-keptFor {
		r.segments = r.segments[1:]
	}
}

// halt stops the clock at a position, and ends what it was running for.
func (r *Room) halt(p sim.Position) {
	r.until = Until{}
	r.stand(p, false)
	r.clock().stop = r.last()
}

// done is the position of the last act, unless the clock has been turned back before it.
func (r *Room) done() sim.Position {
	if floor := r.shown().floor(); !r.now().Before(floor) {
		return floor
	}
	return sim.Position{}
}

// Stop is where the clock will stop by itself.
func (r *Room) Stop() sim.Position { return r.clock().stop }

// seen is what an author says to have seen, as far as it can be: not before the last act, which is done, nor longer ago than
// LookBackMax, nor in the future.
func (r *Room) seen(at *sim.Position) sim.Position {
	now := r.now()
	if at == nil {
		return now
	}
	least := later(r.done(), r.clock().at(r.e-LookBackMax))
	return earlier(later(*at, least), now)
}

// Shown is what a display shows that has come to a room time: a branch, and a position there. A display lags, so this is
// often an older segment's; what a later entry has taken back (a pause "at what I saw") is not shown.
func (r *Room) Shown(e int64) (branch int, at sim.Position) {
	i := len(r.segments) - 1
	for i > 0 && r.segments[i].from > e {
		i--
	}
	s := r.segments[i]
	at = s.at(e)
	for _, next := range r.segments[i+1:] {
		if next.branch == s.branch {
			at = earlier(at, next.base)
		}
	}
	return s.branch, at
}
