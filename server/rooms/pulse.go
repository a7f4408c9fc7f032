package rooms

import (
	"math/rand/v2"
	"time"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

const (
	tickTime = 110 * time.Millisecond // while a room plays, nobody hears nothing for longer
	beatTime = 2 * time.Second        // nor does its log
	newsTick = 200 * time.Millisecond // between two frames of who is here, has answered, has tried
	idleTime = time.Second            // to look again while nothing goes on

	savingTime = 2500 * time.Millisecond // that something waits to be saved, until people are told
	downTime   = 10 * time.Second
)

// A clock is when what a room does by itself was last done.
type clock struct {
	spoke  time.Time  // something was sent to all
	wrote  time.Time  // the log grew, or was asked to
	newer  time.Time  // news of people were sent
	looked time.Time  // it was looked for who is away, and how the server is
	state  wire.State // of the server, as all know it

	rechecked time.Time // the passes of a meeting's connections
}

// keepTime does what a room does by the clock.
func (r *room) keepTime() {
	timer := time.NewTimer(idleTime)
	defer timer.Stop()
	for {
		select {
		case <-timer.C:
		case <-r.wake:
		case <-r.ctx.Done():
			return
		}
		if r.isReady() {
			timer.Reset(r.pulse(time.Now()))
		}
	}
}

// pulse does what is due, and returns how long nothing more will be.
func (r *room) pulse(now time.Time) time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.tape.told < len(r.tape.entries) {
		if wait := r.tape.bucket.wait(now); wait > 0 {
			return wait
		}
		r.tell()
	}
	next := min(r.inform(now), r.play(now), idleTime)
	if now.Sub(r.looked) >= idleTime {
		r.looked = now
		r.attend(now)
		r.confess()
		if now.Sub(r.rechecked) > recheckTime {
			r.recheck()
		}
		if len(r.sockets) == 0 {
			r.forget(r)
		}
	}
	return next
}

// play lets time go on for those who watch a room that plays.
func (r *room) play(now time.Time) time.Duration {
	if !r.fold.Running() || len(r.sockets) == 0 {
		return idleTime
	}
	if now.Sub(r.wrote) > beatTime {
		r.wrote = now.Add(rand.N(beatTime / 4)) // other servers of this room shall not all do the same
		r.note(roomlog.Entry{Is: "beat"})
	}
	if quiet := now.Sub(r.spoke); quiet < tickTime {
		return tickTime - quiet
	}
	r.ticks = true
	r.tell()
	return tickTime
}

// inform sends what is new of people, a few times a second at most.
func (r *room) inform(now time.Time) time.Duration {
	if !r.presence.due && len(r.votes.due) == 0 && len(r.tries.due) == 0 {
		return idleTime
	}
	if wait := r.newer.Add(newsTick).Sub(now); wait > 0 {
		return wait
	}
	r.newer = now
	r.tellPresence()
	r.tellVotes()
	r.tellTries()
	return newsTick
}

// confess tells everybody when the server is not well, and when it is again.
func (r *room) confess() {
	s, full := wire.State{M: "state"}, r.whyFull()
	switch wait := r.journal.Waits(r.id); {
	case wait > downTime:
		s.Is, s.Say = wire.Down, "The server can't save new actions right now. Earlier ones are safe."
	case wait > savingTime:
		s.Is, s.Say = wire.Saving, "Your actions are still being saved. Nothing is lost."
	case full.Reason != "":
		s.Is, s.Say = wire.NoRoom, full.Say
	case !r.fold.Ended() && (r.fold.Crowded() || r.textBytes() > attemptsLimit || r.tape.saved > journal.MessagesMax/10*9):
		s.Is, s.Say = wire.Crowded, "This room's log is nearly full. Create a new room from here soon."
	case !r.fold.Ended() && r.age(time.Now()) > oldestTime-warnTime && time.Until(time.Unix(r.extended.Load(), 0)) < warnTime:
		s.Is, s.Say = wire.Crowded, "This room expires within a day, because rooms last at most 60 days. Create a new room from here."
	case r.damaged.Load():
		s.Is, s.Say = wire.Crowded, "A storage failure on the server lost some of this room's poll answers, attempts or class plan."
	}
	if s == r.state || s.Is == wire.Well && r.state.Is == wire.Well {
		return
	}
	r.state = s
	if s.Is == wire.Crowded { // the others can do nothing about it
		r.all(newFrame(wire.State{M: "state"}))
		r.teachers(newFrame(s))
		return
	}
	r.all(newFrame(s))
	if s.Is == wire.Down && r.Config.Journal.URL != "" { // another server may still reach the log
		for s := range r.sockets {
			s.bye(wire.CutOff, "The server lost its connection to the room's log. You will reconnect automatically.", soon())
		}
	}
}
