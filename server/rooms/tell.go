package rooms

import (
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/server/rooms/wire"
)

// An outgoing frame is for everybody, or for those who teach.
type outgoing struct {
	*parcel
	teachers bool
}

// tell has what is new sent to everybody. In a full room that takes some ms, in which the room goes on: what comes meanwhile shares the
// next frame.
func (r *room) tell() {
	if !r.telling && (len(r.out) > 0 || r.ticks || r.tape.told < len(r.tape.entries)) {
		r.telling = true
		r.working.Go(r.speak)
	}
}

// A delivery is one parcel for one socket.
type delivery struct {
	to     *socket
	parcel *parcel
	told   int // how many log entries the socket has afterwards
}

func (r *room) speak() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for round, ok := r.next(nil); ok; round, ok = r.next(round[:0]) {
		r.mu.Unlock()
		r.share(round)
		r.mu.Lock()
		r.sort()
	}
	r.telling = false
	r.rouse()
}

// share makes the deliveries of a round, two at a time where they are many. One processor is always left free: Go doesn't poll the
// network while all are busy, so the next action would not even be read before the round ends.
func (r *room) share(round []delivery) {
	var taken atomic.Int64
	var other sync.WaitGroup
	if len(round) >= shared && runtime.GOMAXPROCS(0) > 2 {
		other.Go(func() { r.send(round, &taken) })
	}
	r.send(round, &taken)
	other.Wait()
}

// send makes the deliveries that no other sender has taken, in order. It stops early when the next round makes them needless: a tick
// once the log has grown, and log entries once they can leave in one frame with newer ones.
func (r *room) send(round []delivery, taken *atomic.Int64) {
	for i := taken.Add(1) - 1; i < int64(len(round)); i = taken.Add(1) - 1 {
		d := round[i]
		if d.parcel.optional && r.hurry.Load() || d.told > d.to.told && r.overtaken.Load() {
			return
		}
		d.to.push(d.parcel)
		d.to.told = d.told
	}
}

// grown has new log entries sent to everybody. If they may leave at once, they overtake a round of older entries that is in progress,
// unless a socket is to be closed after that round.
func (r *room) grown() {
	r.hurry.Store(true)
	if r.tape.told < len(r.tape.entries) && r.tape.bucket.wait(time.Now()) <= 0 && r.sorting == 0 {
		r.overtaken.Store(true)
	}
	r.tell()
}

// next appends the next round, if there is one: the log goes first, unless it has to wait for the bucket, and makes a tick needless.
func (r *room) next(round []delivery) (_ []delivery, ok bool) {
	now := time.Now()
	var o outgoing
	switch {
	case r.tape.told < len(r.tape.entries) && r.tape.bucket.take(now):
		r.hurry.Store(false)
		r.overtaken.Store(false)
		r.ticks, r.spoke = false, now
		return r.logRound(round), true
	case len(r.out) > 0:
		o, r.out = r.out[0], r.out[1:]
	case r.ticks:
		r.ticks, r.spoke = false, now
		o.parcel = &parcel{frame: newFrame(wire.Tick{M: "tick", H: r.horizon()}), optional: true}
	default:
		return nil, false
	}
	for s := range r.sockets {
		if !o.teachers || r.teaches(s.p) {
			round = append(round, delivery{s, o.parcel, s.told})
		}
	}
	return round, true
}

// logRound appends a delivery for each socket with the entries that it lacks. Those that an overtaken round left out come first.
// Sockets that lack the same entries share a frame.
func (r *room) logRound(round []delivery) []delivery {
	r.tape.tell(r.complete())
	for s := range r.sockets {
		round = append(round, delivery{to: s, told: r.tape.told})
	}
	slices.SortFunc(round, func(a, b delivery) int { return a.to.told - b.to.told })
	var p *parcel
	for i := range round {
		if has := round[i].to.told; i == 0 || has != round[i-1].to.told {
			p = &parcel{frame: r.tape.news(has)}
		}
		round[i].parcel = p
	}
	return round
}

// sort says good-bye to whom the log has sent away, once he has got the entry that says so.
func (r *room) sort() {
	if r.sorting == 0 || r.tape.told < r.sorting {
		return
	}
	r.sorting = 0
	for s := range r.sockets {
		switch {
		case r.fold.Ended():
			s.bye(errEnded.code, errEnded.say, errEnded.after)
		case r.sentOut(s.p), r.sentOut(s.of):
			why := r.whyOut(max(s.p, s.of))
			s.bye(why.code, why.say, why.after)
		}
	}
}

var errEnded = farewell{wire.Ended, wire.PlainEnd, -1}

// complete is up to when the log is, as far as it is folded here.
func (r *room) complete() int64 { return max(r.journal.Horizon(r.id), r.tape.stamp) }

// horizon is up to when it is, as far as everybody has been sent it.
func (r *room) horizon() int64 {
	if r.tape.told < len(r.tape.entries) {
		return r.tape.until
	}
	return r.complete()
}

// all sends a frame to everybody.
func (r *room) all(f *frame) {
	r.out = append(r.out, outgoing{parcel: &parcel{frame: f}})
	r.tell()
}

// teachers sends a frame to those who teach.
func (r *room) teachers(f *frame) {
	r.out = append(r.out, outgoing{&parcel{frame: f}, true})
	r.tell()
}
