package story

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/phrase"
)

// pausesMax is the most pauses between two of the reader's actions.
const pausesMax = 16

// A Pause is a time at which playback of a challenge waits, so that the reader can act.
type Pause struct {
	At     engine.Time
	Reason string // what has just happened: "n1 sent Request to s1"
}

// A step is what an event has in common with its repetitions: the same kind of node handles the same kind of input in the same way.
type step struct {
	role          *engine.Role
	kind          sim.Kind
	input, status int16
	sends         uint64 // a bit for each type of message
	narrated      bool
	timedOut      engine.NodeID // a narrated timeout is new on every node
}

// Pauses returns the pauses of an attempt at a challenge, as far as it has been recorded.
//
// There is one for each step that is new since the reader's last action, while its messages are in flight, for as long as the reader
// has an action left. They depend only on the run, so they reveal neither the solution nor whether there is one.
func Pauses(c *challenge.Challenge, rec *sim.Recording) (pauses []Pause) {
	if !canAct(c.Rules, nil) {
		return nil
	}
	w, trace, own := rec.Head(), rec.Trace(), c.Own(rec.Actions())
	names, seen := phrase.Names{}, map[step]bool{}
	names.Add(w)
	done, room, acted := 0, pausesMax, c.From().At
	for k := c.First() + 1; int(k) <= trace.Len(); k++ {
		e := trace.Event(k)
		for ; done < len(own) && precedes(own[done], e); done++ {
			if !canAct(c.Rules, own[:done+1]) {
				return pauses
			}
			clear(seen)
			room, acted = pausesMax, own[done].At.At
		}
		if e.Node < 0 || e.Kind == sim.KindAction || e.Kind == sim.KindLost {
			continue
		}
		s, at := stepOf(w, trace, e)
		if seen[s] || s.sends == 0 && !s.narrated || at <= acted || at >= c.Until() {
			continue
		}
		seen[s] = true
		if last := len(pauses) - 1; last >= 0 && pauses[last].At > acted && (e.At < pauses[last].At || at == pauses[last].At) { // one pause serves both
			if s.sends != 0 {
				pauses[last].At = min(pauses[last].At, at)
			}
		} else if room > 0 {
			room--
			pauses = append(pauses, Pause{at, names.Replace(reason(rec, k))})
		}
	}
	return pauses
}

// precedes reports whether an action came before an event, or is that event.
func precedes(a sim.Placed, e *sim.Event) bool {
	at := sim.Position{At: e.At, Place: int(e.Place)}
	return a.At.Before(at) || a.At == at && (e.Kind == sim.KindAction || e.Kind == sim.KindCommand)
}

// canAct reports whether an action is left whose timing matters. Settings apply to the whole run.
func canAct(r *challenge.Rules, done []sim.Placed) bool {
	return r.ActionsLeft(done) != 0 && slices.ContainsFunc(r.Left(done), func(l challenge.Left) bool { return l.Left > 0 && l.Verb != "set" })
}

// stepOf classifies an event, and returns the time at which the first of its messages is halfway, or else the event's own time.
func stepOf(w *sim.World, trace *sim.Trace, e *sim.Event) (s step, at engine.Time) {
	node, _ := w.Node(w.Global().IDs[e.Node])
	s = step{role: node.Role, kind: e.Kind, input: e.Type, status: -1}
	for line := range strings.Lines(notesOf(trace, e)) {
		s.narrated = s.narrated || line[0] != engine.AsideMark
	}
	if s.narrated && e.Kind == sim.KindTimer {
		s.timedOut = w.Global().IDs[e.Node]
	}
	at = e.At
	for i := range int(e.NEffects) {
		switch x := trace.Effect(e, i); {
		case x.Kind == sim.ShownStatus:
			s.status = x.Type
		case isSend(x):
			s.sends |= 1 << (x.Type & 63)
			inFlight := x.Fate == sim.OnItsWay || x.Fate == sim.Doubled
			if halfway := (x.Leaves + x.Lands) / 2; inFlight && (at == e.At || halfway < at) {
				at = halfway
			}
		}
	}
	return s, at
}

func isSend(x *sim.Effect) bool { return x.Kind == engine.Send || x.Kind == engine.SendUnsynced }

// reason says what event k sends first, and to whom. Of an event that sends nothing it says what the event is.
func reason(rec *sim.Recording, k sim.EventID) string {
	w, trace := rec.Head(), rec.Trace()
	e := trace.Event(k)
	var first *sim.Effect
	var to []string
	for i := range int(e.NEffects) {
		if x := trace.Effect(e, i); isSend(x) && (first == nil || x.Type == first.Type) && !slices.Contains(to, x.To.String()) {
			first, to = x, append(to, x.To.String())
		}
	}
	if first != nil {
		if body, _, err := w.Table().Load(trace.Bytes(first.Off, first.Len)); err == nil {
			if len(to) > 3 {
				to = []string{say.Count(len(to), "node", "nodes")}
			}
			return w.Global().IDs[e.Node].String() + " sent " + engine.KindOf(body) + " to " + phrase.List(to, "and")
		}
	}
	t := Teller{head: w, Source: Source{Recording: rec}}
	return engine.Plain(t.eventTitle(k))
}
