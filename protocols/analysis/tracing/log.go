package tracing

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/sim"
)

// A Line is one line of a node's log.
type Line struct {
	At    engine.Time // by the node's own clock
	Node  engine.NodeID
	Text  string
	Event sim.EventID // in which it was written

	// Below is a cause of this line that sorts after it because of clock skew; of several, the one that sorts last. Its Event is 0 if
	// there is none.
	Below Moment
}

// A Moment is an event with its node's local timestamp.
type Moment struct {
	At    engine.Time
	Node  engine.NodeID
	Event sim.EventID
}

// Log merges all nodes' logs by local timestamp, so a line may appear before its cause. The lines are the nodes' narration, without
// asides. The run must have been recorded with sim.Options.Explain.
func Log(w *sim.World) ([]Line, error) {
	trace := w.Past()
	times, err := sim.OwnTimes(w.Protocol(), trace, w.Count())
	if err != nil {
		return nil, err
	}
	var lines []Line
	below := make([]sim.EventID, w.Count()+1) // by event, its logged ancestor with the latest timestamp
	for k := sim.EventID(1); k <= w.Count(); k++ {
		e := trace.Event(k)
		led := below[e.Cause]
		has := false
		for note := range strings.Lines(string(trace.Bytes(e.Notes, uint32(e.NotesLen)))) {
			if note[0] != engine.AsideMark && e.Node >= 0 { // a recording also narrates faults of the network
				l := Line{At: times[k], Node: w.Global().IDs[e.Node], Text: strings.TrimSuffix(note, "\n"), Event: k}
				if led > 0 && times[led] > times[k] {
					l.Below = Moment{times[led], w.Global().IDs[trace.Event(led).Node], led}
				}
				lines, has = append(lines, l), true
			}
		}
		if below[k] = led; has && (led == 0 || times[k] >= times[led]) {
			below[k] = k
		}
	}
	at := make([]int, len(lines))
	for i := range at {
		at[i] = i
	}
	order.Sort(len(at), func(i, j int) bool {
		a, b := &lines[at[i]], &lines[at[j]]
		return a.At < b.At || a.At == b.At && at[i] < at[j]
	}, func(i, j int) { at[i], at[j] = at[j], at[i] })
	sorted := make([]Line, len(lines))
	for i, j := range at {
		sorted[i] = lines[j]
	}
	return sorted, nil
}
