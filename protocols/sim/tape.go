package sim

import (
	"errors"
	"math"

	"quorumlab/protocols/engine"
)

// ErrReadOnly refuses whatever would change the run of a recording, or needs another run.
var ErrReadOnly = errors.New("a recording is read-only: it has no code that could react to a change; change the test and run it again")

// A Tape dictates every event of a run after the starts at time 0: see [engine.Recorded]. The kernel draws nothing and decides nothing.
// A running node is stepped at each of its events only to learn the time, and its effects are ignored.
type Tape struct {
	Cues []Cue // in order of time
	// Notes returns the narration of a cue, as [engine.Out.Notes] does.
	Notes func(cue int) []byte
}

// A Cue is one event of a tape.
type Cue struct {
	At    engine.Time
	Kind  Kind          // KindRecv and KindLost are about the message that lands at that time, which must be the only one
	Node  engine.NodeID // 0 for none
	Cause EventID       // 0 if it is unknown
	Timer any           // of KindTimer

	// Line describes a KindAction. Action is nil, a Crash, a Restart, or an action on links.
	Line   string
	Action Action

	Effects []CueEffect
}

// A CueEffect is a Send, an Invoke or a Return.
type CueEffect struct {
	Kind  engine.EffectKind
	To    engine.NodeID
	Op    engine.OpID
	Lands engine.Time // after the last cue if the message never does
	Body  any
}

// A director is a *Tape. The interface keeps this file's code out of the modules that play no recordings.
type director interface {
	begin(w *World)
	play(w *World, it *item)
}

func (t *Tape) begin(w *World) {
	w.settings.Limit, w.settings.Bytes = math.MaxInt/4, math.MaxInt // the recording's limits apply instead
	t.schedule(w)
}

// schedule queues the next cue, unless its message is queued already. After the last one, it ends a run that has failed.
func (t *Tape) schedule(w *World) {
	next, r := int(w.count)-len(w.nodes), w.protocol.Recorded
	switch {
	case next < len(t.Cues):
		if c := &t.Cues[next]; c.Kind != KindRecv && c.Kind != KindLost {
			w.queue.push(c.At, &item{kind: itemSource, typ: -1})
		}
	case r.Verdict == engine.Broken:
		w.fail(EventID(r.Result.Event), &Ending{Name: r.Result.Name, Text: r.Result.Text, Stack: r.Detail})
	}
}

func (t *Tape) play(w *World, it *item) {
	i := int(w.count) - len(w.nodes)
	c := &t.Cues[i]
	e := Event{Kind: c.Kind, Node: w.slot(c.Node), Cause: c.Cause, From: it.from, Msg: it.msg, Type: it.typ, Off: it.off, Len: it.n}
	if e.Node >= 0 && w.nodes[e.Node].up {
		w.out.Begin(engine.Rand{}, nil)
		w.nodes[e.Node].impl.Step(engine.Input{Now: w.now}, w.out)
	}
	switch c.Kind {
	case KindRecv:
		w.stats.Delivered++
	case KindLost:
		w.stats.Lost++
	case KindTimer:
		e.Type, e.Off, e.Len = w.storeValue(c.Timer)
	case KindAction:
		e.Off, e.Len = w.store([]byte(c.Line))
		w.impose(c.Action, e.Node)
	}
	if w.trace != nil && w.options.Explain {
		notes := t.Notes(i)
		e.Notes, e.NotesLen = w.trace.put(notes), uint16(min(len(notes), math.MaxUint16))
	}
	w.noteWith(e, func() {
		for j := range c.Effects {
			t.carryOut(w, e.Node, &c.Effects[j])
		}
		if e.Node >= 0 {
			w.show(e.Node)
		}
	})
	w.track()
	t.schedule(w)
}

// impose changes the state of a node or of links. What that does to messages is on the tape.
func (w *World) impose(a Action, slot int32) {
	switch a.(type) {
	case nil:
	case Crash:
		w.nodes[slot].up, w.nodes[slot].fell, w.global.Nodes[slot] = false, w.now, nil
	case Restart:
		n := &w.nodes[slot]
		n.up, n.restarts, n.downtime = true, n.restarts+1, n.downtime+engine.Duration(w.now-n.fell)
		w.birth(slot)
	default:
		if err := a.do(w); err != nil {
			panic(err) // the tape names a node that the run lacks
		}
	}
}

func (t *Tape) carryOut(w *World, slot int32, c *CueEffect) {
	n, id := &w.nodes[slot], w.count+1
	f := Effect{Kind: c.Kind, To: c.To}
	f.Type, f.Off, f.Len = w.storeValue(c.Body)
	switch c.Kind {
	case engine.Invoke:
		w.invoke(n, &engine.Effect{Body: c.Body}, id)
	case engine.Return:
		f.Msg, f.Lands = MsgID(c.Op), w.now
		w.leave(slot, c.Kind, c.Op, c.Body, "", id)
	case engine.Send:
		n.sent++
		w.stats.Sent++
		f.Msg, f.Leaves, f.Lands = msgID(n.id, n.sent), w.now, c.Lands
		it := item{kind: itemDeliver, typ: f.Type, slot: w.slot(c.To), from: n.id, cause: id, off: f.Off, n: f.Len,
			msg: f.Msg, leaves: w.now, lands: c.Lands, body: c.Body}
		if c.Lands > t.Cues[len(t.Cues)-1].At {
			w.net.held = append(w.net.held, it) // where nothing delivers it
		} else {
			w.queue.push(c.Lands, &it)
		}
	}
	w.mix(uint64(f.To)<<32 ^ uint64(f.Msg))
	if w.trace != nil {
		*w.trace.effect() = f
	}
}

// store adds bytes to the hash and the trace, and returns where the trace has them.
func (w *World) store(b []byte) (off, n uint32) {
	if w.mixBytes(b); w.trace == nil {
		return 0, 0
	}
	return w.trace.put(b), uint32(len(b))
}

func (w *World) storeValue(v any) (typ int16, off, n uint32) {
	var index int
	w.scratch, index = w.table.Append(w.scratch[:0], v)
	off, n = w.store(w.scratch)
	return int16(index), off, n
}
