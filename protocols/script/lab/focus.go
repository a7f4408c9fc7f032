package lab

import (
	"bytes"
	"cmp"
	"iter"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/internal/record"
	"quorumlab/protocols/sim"
)

func isStep(e *sim.Event) bool {
	return e.Kind == sim.KindStart || e.Kind == sim.KindRecv || e.Kind == sim.KindTimer || e.Kind == sim.KindCommand
}

// stepOf returns the step behind an event. A response or a fact that waited for the disk is a later event than its step.
func stepOf(rec *sim.Recording, k sim.EventID) sim.EventID {
	if e := rec.Trace().Event(k); e.Kind == sim.KindReturn && e.Cause > 0 {
		return e.Cause
	}
	return k
}

// lastStep returns the last step of a node, or of any node if id is 0, up to event k.
func lastStep(rec *sim.Recording, k sim.EventID, id engine.NodeID) sim.EventID {
	for ; k > 0; k-- {
		if e := rec.Trace().Event(k); isStep(e) && (id == 0 || rec.Head().Global().IDs[e.Node] == id) {
			return k
		}
	}
	return 0
}

// suspect guesses which step caused a wrong response. In order of preference:
//
//   - the client's step that responded, if something older than the operation caused it: a late reply;
//   - the first step in which a server changed its state for a client's message that it had received before: a duplicate;
//   - in a shortest counterexample, which has no needless crash, the last restart that lost state;
//   - the last step in which a server changed its state during the operation;
//   - the last step of a server that led to the response: a stale read.
func suspect(rec *sim.Recording, op sim.Op, shortest bool) sim.EventID {
	trace := rec.Trace()
	response := stepOf(rec, op.Return)
	if origin(trace, response, op.Call) != op.Call && trace.Event(response).Kind == sim.KindRecv && !isServer(rec, response) {
		return response
	}
	var restart, changed sim.EventID
	received := map[string]bool{}
	for k, changes := range serverSteps(rec, response) {
		e := trace.Event(k)
		message := strconv.Itoa(int(e.Node)) + e.From.String() + string(trace.Bytes(e.Off, e.Len))
		switch {
		case !changes:
		case received[message]:
			return k
		case e.Kind == sim.KindStart && shortest:
			restart = k
		case e.Kind != sim.KindStart && origin(trace, k, op.Call) == op.Call:
			changed = k
		}
		received[message] = e.Kind == sim.KindRecv && e.From.Letter() == 'c'
	}
	served := response
	for served > op.Call && !isServer(rec, served) {
		served = trace.Event(served).Cause
	}
	if served <= op.Call {
		served = response
	}
	return cmp.Or(restart, changed, served)
}

// isServer reports whether event k is a step of a node that is not a client.
func isServer(rec *sim.Recording, k sim.EventID) bool {
	e := rec.Trace().Event(k)
	return isStep(e) && !rec.Head().NodeAt(int(e.Node)).Role.Outside
}

// serverSteps ranges over the servers' steps up to event end, and says of each whether it changed the server's state.
func serverSteps(rec *sim.Recording, end sim.EventID) iter.Seq2[sim.EventID, bool] {
	return func(yield func(sim.EventID, bool) bool) {
		start, err := rec.Seek(0)
		if err != nil {
			return
		}
		ids := start.Global().IDs
		states := make([][]byte, len(ids))
		for i, id := range ids {
			states[i] = start.AppendState(nil, id)
		}
		_, _, _ = rec.Scan(0, func(w *sim.World) bool { // after an error, the steps so far will do
			k := w.Count()
			if k > end || !isServer(rec, k) {
				return k > end
			}
			slot := rec.Trace().Event(k).Node
			before := states[slot]
			states[slot] = w.AppendState(nil, ids[slot])
			return !yield(k, !bytes.Equal(before, states[slot]))
		})
	}
}

// origin follows the causes of event k back to the first that is not after event floor.
func origin(trace *sim.Trace, k, floor sim.EventID) sim.EventID {
	for k > floor {
		k = trace.Event(k).Cause
	}
	return k
}

func isLost(x *sim.Effect) bool { return x.Fate == sim.LostByChance || x.Fate == sim.WayCut }

// sends ranges over the messages that event k sent.
func sends(rec *sim.Recording, k sim.EventID) iter.Seq2[record.Message, *sim.Effect] {
	return func(yield func(record.Message, *sim.Effect) bool) {
		trace := rec.Trace()
		for x := range trace.EffectsOf(trace.Event(k)) {
			if x.Kind != engine.Send {
				continue
			}
			if m, _, err := rec.Head().Table().Load(trace.Bytes(x.Off, x.Len)); err == nil && !yield(m.(record.Message), x) {
				return
			}
		}
	}
}

// describeEvent returns the narration of a step, and says which of its messages were lost.
func describeEvent(rec *sim.Recording, k sim.EventID) string {
	trace := rec.Trace()
	e := trace.Event(k)
	notes := strings.Split(strings.TrimSpace(string(trace.Bytes(e.Notes, uint32(e.NotesLen)))), "\n")
	text := strings.TrimSpace(notes[len(notes)-1]) // the last one is the simulator's, after what the program printed
	if text == "" {
		text = describeInput(rec, e)
	}
	var lost []string
	for m, x := range sends(rec, k) {
		if isLost(x) {
			lost = append(lost, m.Call()+" to "+x.To.String())
		}
	}
	if len(lost) > 0 {
		text += " The network loses " + strings.Join(lost[:min(len(lost), 3)], " and ") + "."
	}
	return text
}

// describeInput describes a step that has no narration, because it failed or was the first.
func describeInput(rec *sim.Recording, e *sim.Event) string {
	if !isStep(e) {
		return ""
	}
	id := rec.Head().Global().IDs[e.Node].String()
	if e.Kind == sim.KindStart {
		return id + " starts."
	}
	input, _, _ := rec.Head().Table().Load(rec.Trace().Bytes(e.Off, e.Len))
	switch x := input.(type) {
	case record.Message:
		return id + " receives " + x.Call() + " from " + e.From.String() + "."
	case record.Timer:
		return id + " runs its " + x.Kind() + " timer."
	case record.Command:
		return id + " starts " + x.Call() + "."
	}
	return ""
}
