package sim

import (
	"cmp"
	"encoding/binary"
	"math/bits"
	"runtime"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// The kinds of random streams.
const (
	streamNode uint64 = iota + 1
	streamLink
	streamSource
	streamFault
	streamReseed
)

// step lets a node take one input and carries out what it wants. it says what came: cause, message, bytes.
//
// Here and on other hot paths, structs are passed by pointer and written field by field: in WebAssembly, each copy or clearing of
// more than a few words is a call into the host.
func (w *World) step(slot int32, k Kind, it *item, in *engine.Input) {
	n := &w.nodes[slot]
	w.count++
	id := w.count
	in.Now = n.clock.read(w.now)
	o := w.out
	o.Begin(n.rand, nil)
	o.Dictate(n.picks)
	delegated := (w.hooks != nil || len(n.rulings) > 0) && w.delegate(n)
	if w.hooks != nil {
		var sent []byte
		if w.trace != nil && it.kind == itemDeliver {
			sent = w.trace.Bytes(it.off, it.n)
		}
		w.hooks.Before(int(slot), *in, n.impl, n.rand, sent)
	}
	if k != KindStart {
		w.snapshotState(n)
	}
	failure := w.checkUnmodified(it)
	if failure == nil {
		failure = call(n.impl, in, o)
	}
	if failure != nil {
		o.Begin(n.rand, nil) // what it wanted before it fell is void
	} else if w.hooks != nil {
		w.hooks.After(int(slot), *in, n.impl, o)
	}
	n.rand, n.picks = o.Rand(), o.Dictated()
	if delegated && failure == nil {
		w.noteDecisions(n)
	}
	stays := o.Stayed() && n.looked == w.acted // an action may have changed what no step has
	n.looked = w.acted

	w.mix(uint64(w.now))
	w.mix(uint64(k)<<56 | uint64(n.id))
	w.mix(uint64(it.cause))
	w.mix(uint64(it.msg))
	w.mixBytes(o.Bytes())
	w.written += len(o.Bytes())
	var base, facts, first uint32
	if w.trace != nil {
		base, first = w.trace.put(o.Bytes()), uint32(w.trace.mark.Effects)
		if f := o.Facts(); len(f) > 0 {
			facts = w.trace.put(f)
		}
	}
	n.before = n.durable
	w.writeBatch(n, o)
	w.pruneSnapshots(n)
	effects := o.Effects()
	for i := range effects {
		e := &effects[i]
		if w.net.troubled && (e.Kind == engine.Send || e.Kind == engine.SendUnsynced) {
			w.prepareSend(slot, e, id)
		}
		t := &w.effect
		if w.trace != nil {
			t = w.trace.effect()
		}
		t.Kind, t.Type, t.To, t.Off, t.Len = e.Kind, e.Type, e.To, base+e.Off, e.Len
		t.Leaves, t.Lands, t.Msg, t.Fate = 0, 0, 0, 0
		switch e.Kind {
		case engine.Send, engine.SendUnsynced:
			w.send(slot, e, o.Bytes()[e.Off:e.Off+e.Len], id, base, t, engine.Reset)
			n = &w.nodes[slot]
		case engine.SetTimer:
			if t.Lands = w.setTimer(slot, e, mixed(0, o.Bytes()[e.Off:e.Off+e.Len]), id, base); e.Work {
				t.Fate = AtWork
			}
		case engine.CancelTimer:
			w.cancelTimer(slot, timerName{e.Body, e.Key}, mixed(0, o.Bytes()[e.Off:e.Off+e.Len]))
		case engine.Persist, engine.Append, engine.Truncate, engine.DropFirst:
			t.Lands = n.durable
		case engine.Invoke:
			w.invoke(n, e, id)
		case engine.Return:
			t.Msg = MsgID(cmp.Or(e.Op, n.own()))
			w.noteVersion(n, engine.OpID(t.Msg), in.Event)
			t.Lands = w.mayLeave(slot, e, id, t.Off)
		case engine.Observe:
			t.Off = facts + e.Off
			t.Lands = w.mayLeave(slot, e, id, t.Off)
			continue
		}
		w.mix(uint64(e.Kind)<<56 | uint64(uint16(e.Type))<<32 | uint64(e.To))
		w.mix(uint64(t.Lands))
		if e.Key != "" {
			w.mixText(e.Key)
			w.mix(uint64(e.Off)) // of a log that is cut, where
		}
	}
	if w.protocol.Assumes.Connections && n.ended() {
		w.hangsUp = slot + 1
		w.disconnect(id)
	}
	if w.trace != nil {
		if !stays {
			w.show(slot)
		}
		e := w.trace.event()
		e.At, e.Place, e.Kind, e.Node, e.From, e.Op = w.now, uint32(w.moment), k, slot, in.From, in.Op
		e.Msg, e.Cause, e.Type, e.Off, e.Len = it.msg, it.cause, it.typ, it.off, it.n
		e.Effects, e.NEffects, e.Notes, e.NotesLen = first, uint16(uint32(w.trace.mark.Effects)-first), 0, 0
		if notes := o.Notes(); len(notes) > 0 {
			notes = notes[:min(len(notes), 1<<16-1)]
			e.Notes, e.NotesLen = w.trace.put(notes), uint16(len(notes))
		}
	}
	if failure != nil {
		w.fail(id, failure)
	}
	if w.protocol.Audit.Overwrites {
		w.followLosses(k, it.cause, o.Discarded())
	}
	if !stays {
		w.check(int(slot), id)
	}
	w.track()
}

// mayLeave lets an answer or a fact leave: now, or when the disk has what it rests on. It answers when.
func (w *World) mayLeave(slot int32, e *engine.Effect, id EventID, off uint32) engine.Time {
	n := &w.nodes[slot]
	if n.durable <= w.now || e.AtOnce || w.pageCache(n) {
		w.leave(slot, e.Kind, e.Op, e.Body, e.Key, id)
		return w.now
	}
	w.queue.push(n.durable, &item{kind: itemRelease, effect: e.Kind, typ: e.Type, slot: slot, op: e.Op, body: e.Body,
		scope: e.Key, cause: id, leaves: n.durable, off: off, n: e.Len})
	return n.durable
}

// call lets the engine step; a panic in it becomes a violation, since the run can't go on but the page must.
func call(n engine.Node, in *engine.Input, o *engine.Out) (failure *Ending) {
	defer func() {
		if r := recover(); r != nil {
			failure = Panicked(r)
		}
	}()
	n.Step(*in, o)
	return nil
}

// Panicked is how a run ends when its engine panics with r; to be called where that is recovered.
func Panicked(r any) *Ending {
	if e, ok := r.(*engine.ProgramError); ok {
		return &Ending{Name: "engine", Text: engine.Plain(e.Error()), Stack: e.Calls, Line: e.Line}
	}
	return &Ending{Name: "engine", Text: engine.Plain(say.Sprintf("the engine panicked: %v", r)), Stack: stack()}
}

// stack is where it panicked: the frames above the kernel's, without addresses.
func stack() string {
	buf := make([]byte, 64<<10)
	lines := strings.Split(string(buf[:runtime.Stack(buf, false)]), "\n")
	var keep []string
	for i, l := range lines {
		if strings.HasPrefix(l, "panic(") && i+2 < len(lines) {
			keep = nil
			for _, l := range lines[i+2:] {
				if strings.Contains(l, "sim.call") || strings.Contains(l, "sim.(*World).broken") || strings.Contains(l, "search.(*memo).step") || strings.Contains(l, "search.(*worker).judge") {
					break
				}
				l, _, _ = strings.Cut(l, " +0x")
				for strings.HasPrefix(l, "\t") {
					_, file, more := strings.Cut(l, "/protocols/")
					if !more {
						break
					}
					l = "\tprotocols/" + file
				}
				keep = append(keep, l)
			}
		}
	}
	return strings.Join(keep[:min(len(keep), 40)], "\n")
}

// start is a node's first step of a life.
func (w *World) start(slot int32, cause EventID, again bool) {
	n := &w.nodes[slot]
	w.step(slot, KindStart, &item{cause: cause, typ: -1}, &engine.Input{Event: engine.Start{Disk: n.disk, Restart: again, LostDisk: n.lostDisk, LostRestarts: n.lostRestarts}})
}

// note writes an event that is no step.
func (w *World) note(e Event) EventID {
	w.count++
	e.At, e.Place = w.now, uint32(w.moment)
	w.mix(uint64(e.At))
	w.mix(uint64(e.Kind)<<56 | uint64(uint32(e.Node)))
	w.mix(uint64(e.Cause)<<32 | uint64(e.Op))
	w.mix(uint64(e.Msg))
	if w.trace != nil {
		*w.trace.event() = e
	}
	return w.count
}

const hashFactor = 0x517cc1b727220a95

func (w *World) mix(x uint64) { w.hash = (bits.RotateLeft64(w.hash, 5) ^ x) * hashFactor }

func (w *World) mixBytes(b []byte) { w.hash = mixed(w.hash, b) }

func mixed(h uint64, b []byte) uint64 {
	for len(b) >= 8 {
		h = (bits.RotateLeft64(h, 5) ^ binary.LittleEndian.Uint64(b)) * hashFactor
		b = b[8:]
	}
	var t uint64
	if cap(b) >= 8 { // one load in place of a loop
		t = binary.LittleEndian.Uint64(b[:8]) & (1<<(8*len(b)) - 1)
	} else {
		for i, c := range b {
			t |= uint64(c) << (8 * i)
		}
	}
	return (bits.RotateLeft64(h, 5) ^ t ^ uint64(len(b))<<56) * hashFactor
}

func (w *World) mixText(s string) {
	w.scratch = append(w.scratch[:0], s...)
	w.mixBytes(w.scratch)
}

// Hash is the running hash over all that has happened: equal runs have equal hashes, on every platform.
func (w *World) Hash() uint64 { return engine.Mix(w.hash) }
