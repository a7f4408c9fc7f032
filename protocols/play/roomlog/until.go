package roomlog

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// An Until is a goal that the room runs for. The fold can't see when it is reached: every simulation stops there by itself, and
// the first to say so in the log (stop) is believed, if it knew every act.
type Until struct {
	N     int    // its place in the log
	Cond  string // the goal, which the fold does not read
	Again bool   // when the owner of a node has acted it begins anew: the room waits for people

	From  sim.Position
	Limit sim.Position // the clock stops there when nobody has said anything
	Found bool         // the clock's stop is where the goal is reached

	span int // µs of virtual time from From to Limit
}

// Until is what the room runs for, or stands at; ok is false when there is nothing.
func (r *Room) Until() (u Until, ok bool) { return r.until, r.until.N > 0 }

func (r *Room) runUntil(e *Entry) Void {
	now := r.now()
	switch {
	case e.Cond == "" || len(e.Cond) > LineMax || !visible(e.Cond, r.version):
		return void(Malformed, "Field \"cond\" must be a goal of at most %d bytes.", LineMax)
	case e.Limit < 1 || engine.Duration(e.Limit) > r.most():
		return void(Malformed, "Field \"limit\" must be from 1 to %d.", int(r.most()))
	case now.At == r.last().At:
		return void(Limit, "This branch has reached its time limit of %v. Rewind and start a new branch.", r.most())
	}
	r.until = Until{N: r.n, Cond: e.Cond, Again: e.Again, span: e.Limit}
	r.await(now)
	return Void{}
}

// await lets the clock run from a position for what the room waits for.
func (r *Room) await(from sim.Position) {
	u := &r.until
	u.From, u.Found = from, false
	u.Limit = earlier(sim.Position{At: from.At + engine.Time(u.span), Place: All}, r.last())
	r.stand(from, true)
	r.clock().stop = u.Limit
}

// found takes the claim that the goal is reached at a position. If the clock has not come there it will stop exactly there;
// else it goes back, but not behind an act.
func (r *Room) found(e *Entry) Void {
	u := &r.until
	switch {
	case e.At == nil:
		return void(Malformed, "Field \"at\" must say when the goal was reached.")
	case u.N == 0 || u.N != e.Of:
		return void(Stale, "The room is no longer running toward this goal.")
	case u.Found:
		return void(Stale, "This goal was already reported as reached.")
	case e.Upto < r.shown().last():
		return void(Stale, "A newer action has changed the run.")
	case e.At.Before(u.From) || u.Limit.Before(*e.At):
		return void(Stale, "That time is outside the range searched for this goal.")
	}
	u.Found = true
	at := later(*e.At, r.done())
	if !r.now().Before(at) {
		r.stand(at, true)
	}
	r.clock().stop = at
	return Void{}
}
