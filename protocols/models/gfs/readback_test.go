package gfs

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

// Runs alternate between records and writes. Each has two cells and its own text, and some writes straddle a chunk boundary.
func TestReadBack(t *testing.T) {
	const cluster = "cluster gfs client=4 latency=1ms..20ms lease=2s heart-beat=500ms silence=1500ms cache=5s "
	diskLoss := []readback.Fault{readback.DiskLoss, readback.PowerLoss, readback.Isolate}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 300 * engine.Millisecond, Settle: 8 * engine.Second, Seeds: 8,
		Clusters: []readback.Cluster{
			{Text: cluster + "timeout=100ms", Durable: true},
			{Text: cluster + "timeout=34ms", Durable: true}, // some acknowledgments are late
			{Text: cluster + "timeout=100ms replicas=2 attempts=1", Victims: []string{"chunkserver"}, Faults: diskLoss, Unchecked: true},
			{Text: cluster + "timeout=100ms replicas=1", Victims: []string{"chunkserver"}, Faults: diskLoss, Unchecked: true},
		},
		Work: func(r *readback.Run, round int) {
			r.Command("%v read at=%d len=8", r.Any("client"), max(0, 2*round-10))
			switch {
			case round > 30:
				r.Command("m1 re-replicate")
			case r.Variant%2 == 0:
				r.Command("%v append v%02d len=2", r.Any("client"), round)
			default:
				r.Command("%v write v%02d at=%d len=2", r.Any("client"), round, 2*round-1)
			}
		},
		ReadBack: readWholeFile, Shows: []sim.HarmKind{sim.LostWrites, sim.DuplicateWrites, sim.FailedButApplied}})
}

// A sighting is a cell as a read has returned it.
type sighting struct {
	read *sim.Op
	at   int
	text string
}

func readWholeFile(r *readback.Run) readback.Answer {
	r.Try("add client") // the others may wait forever for a chunk that has no replica left
	first := engine.OpID(len(r.World.Ops()) + 1)
	for at := 0; at < 128; at += 8 {
		for _, s := range r.Nodes("chunkserver") {
			r.Ask("c5 read at=%d len=8 from=%v", at, s)
		}
	}
	var seen []sighting
	for _, o := range r.World.Ops() {
		contents, _ := o.Out.(Contents)
		for i, text := range contents.Cells {
			seen = append(seen, sighting{&o, o.In.(Read).At + i, text})
		}
	}
	answer := readback.Answer{sim.LostWrites: {}, sim.DuplicateWrites: {}, sim.StaleReads: {}, sim.FailedButApplied: {}}
	for _, o := range r.World.Ops() {
		judgeMutation(&o, seen, first, func(k sim.HarmKind, op engine.OpID) {
			if !slices.Contains(answer[k].Harmed, op) {
				answer[k].Harmed = append(answer[k].Harmed, op)
			}
		})
	}
	return answer
}

// judgeMutation reports the harm that reads show of a write or a record. Those from the operation first on are the read-back.
func judgeMutation(o *sim.Op, seen []sighting, first engine.OpID, report func(sim.HarmKind, engine.OpID)) {
	w, ok := o.In.(Write)
	if a, appends := o.In.(Append); appends {
		result, _ := o.Out.(Appended)
		w, ok = Write{Text: a.Text, At: result.At}, true
	}
	if !ok {
		return
	}
	cells, offsets := map[int]string{w.At: w.Text + "1", w.At + 1: w.Text + "2"}, map[int]bool{}
	missing := maps.Clone(cells)
	for _, s := range seen {
		if text, written := cells[s.at]; written && text != s.text && o.Succeeded() && o.Return <= s.read.Call {
			report(sim.StaleReads, s.read.ID)
		}
		if o.Unsure() && strings.HasPrefix(s.text, w.Text) {
			report(sim.FailedButApplied, o.ID)
		}
		if s.read.ID >= first && s.text == cells[s.at] {
			delete(missing, s.at)
		}
		if s.read.ID >= first && s.text == cells[w.At] {
			offsets[s.at] = true
		}
	}
	if o.Succeeded() && len(missing) > 0 {
		report(sim.LostWrites, o.ID)
	}
	if len(offsets) > 1 {
		report(sim.DuplicateWrites, o.ID)
	}
}
