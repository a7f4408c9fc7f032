package guest

import (
	"context"
	"errors"
	"strings"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

// ErrUnknown is returned for what was refused when it was sent again: it may still come into the log from the first time.
var ErrUnknown = errors.New("guest: outcome unknown: the retry was rejected, but the first attempt may still succeed")

var errScreen = errors.New("guest: a watch-only connection can't act")

// gone is what became of an entry whose author has a later one in the log.
var gone = roomlog.Void{Reason: roomlog.Stale, Say: "This action was lost in transit, and the room has moved on."}

// A deed is an entry of ours whose fate is not known.
type deed struct {
	roomlog.Entry
	over *connection // by which it was sent last
	sent int         // times
	fate chan fate
}

type fate struct {
	roomlog.Outcome
	err error
}

// Do puts an entry into the room's log, and waits for what becomes of it, over however many connections that takes. Its N is 0 when
// it is not there, and never will be; then the Void says why. An error says that this is not known.
func (g *Guest) Do(ctx context.Context, e roomlog.Entry) (roomlog.Outcome, error) {
	if g.Screen {
		return roomlog.Outcome{}, errScreen
	}
	if err := g.Wait(ctx, func(*roomlog.Room) bool { return g.p > 0 }); err != nil {
		return roomlog.Outcome{}, err
	}
	g.mu.Lock()
	g.k++
	e.K, e.By = g.k, g.p
	d := &deed{Entry: e, fate: make(chan fate, 1)}
	g.open = append(g.open, d)
	g.wakeWriter()
	g.mu.Unlock()
	select {
	case f := <-d.fate:
		return f.Outcome, f.err
	case <-ctx.Done():
		return roomlog.Outcome{}, context.Cause(ctx)
	case <-g.done:
		return roomlog.Outcome{}, g.Err()
	}
}

// settle ends the wait for those open deeds that the log has answered with an entry of ours.
func (g *Guest) settle(k int64, out roomlog.Outcome) {
	for len(g.open) > 0 && g.open[0].K <= k {
		d := g.open[0]
		g.open = g.open[1:]
		if d.K == k {
			d.fate <- fate{Outcome: out}
		} else {
			d.fate <- fate{Outcome: roomlog.Outcome{Void: gone}}
		}
	}
}

// refused takes the server's no to an entry.
func (g *Guest) refused(no wire.No) {
	if no.Code == string(roomlog.Duplicate) {
		return // the log has it, or a later one
	}
	for i, d := range g.open {
		if d.K != no.K {
			continue
		}
		g.open = append(g.open[:i:i], g.open[i+1:]...)
		f := fate{Outcome: roomlog.Outcome{Void: roomlog.Void{Reason: roomlog.Reason(no.Code), Say: no.Say}}}
		if d.sent > 1 {
			f.err = ErrUnknown
		}
		d.fate <- f
		return
	}
}

// unsent is the oldest deed that was not sent over a connection yet.
func (g *Guest) unsent(c *connection) *deed {
	for _, d := range g.open {
		if d.over != c {
			d.over = c
			d.sent++
			return d
		}
	}
	return nil
}

// Vote answers a question of the room; the last answer before it is closed counts. If the poll is named ([roomlog.Question]), teachers
// see the guest's name with the answer: a caller that votes for a person must tell them first.
func (g *Guest) Vote(question int, answer string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.send(wire.Vote{M: "vote", Q: question, X: answer, Named: true})
}

// Try sends an attempt at a challenge: its actions, as lines such as "at 1s crash n1", and whether they reach the goal. Like
// [Guest.Vote], it doesn't wait for the server.
func (g *Guest) Try(challenge int, actions []string, goal bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.send(wire.Try{M: "try", C: challenge, Text: strings.Join(actions, "\n"), Acts: len(actions), Goal: goal})
}
