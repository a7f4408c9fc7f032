package story

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/phrase"
	"quorumlab/wasm/internal/explain/sandbox"
)

// itemsMax is how many cases of harm the scoreboard names.
const itemsMax = 3

// A Score has the clients' totals. Failed includes operations whose outcome is unknown.
type Score struct {
	Sent, Acknowledged, Failed int
	Rejected                   int             // those of Failed that a system rejected on purpose, with a fail statement
	Stuck                      int             // at a run's end: open operations for which a running client has waited too long
	P99                        engine.Duration // by nearest rank, over acknowledged operations
}

// ScoreOf counts operations, in time linear in their number.
func ScoreOf(ops []sim.Op) Score {
	var s Score
	slowest := make(minHeap, len(ops)/100+1) // enough to hold the top 1%; the zeros stand in for missing latencies
	system := false
	for i := range ops {
		o := &ops[i]
		// In a system, only visits count: not an audit, and not an operator's command.
		_, visit := o.In.(interface{ RequestID(engine.OpID) string })
		if visit && !system {
			s, system = Score{}, true
			clear(slowest)
		}
		if _, audit := o.In.(interface{ Unscored() }); audit || system && !visit {
			continue
		}
		switch s.Sent++; {
		case o.Open():
		case o.Succeeded():
			s.Acknowledged++
			if latency := engine.Duration(o.ReturnAt - o.CallAt); latency > slowest[0] {
				slowest.replaceMin(latency)
			}
		default:
			s.Failed++
			if visit && o.Refused() {
				s.Rejected++
			}
		}
	}
	for last := len(slowest) - 1; last > s.Acknowledged/100; last-- {
		slowest[:last].replaceMin(slowest[last])
	}
	s.P99 = slowest[0]
	return s
}

// stuckAt counts the operations that a running client still waits for at the end of a run: those after its last response that have had
// half of the time to settle, or can get no response because nothing more will happen. A system's requests have timeouts of their own.
func stuckAt(w *sim.World, end engine.Time) (n int) {
	if w.Protocol().System != nil || w.Ending() != nil {
		return 0
	}
	patience, ops := engine.Time(sandbox.Settle(w.Protocol())/2), w.OpsSoFar()
	served := map[engine.NodeID]bool{}
	for i := len(ops) - 1; i >= 0; i-- {
		op := &ops[i]
		if !op.Open() {
			served[op.Client] = true
		}
		if served[op.Client] || end-op.CallAt < patience && !w.Idle() {
			continue
		}
		if client, _ := w.Node(op.Client); client.Engine != nil && client.Flags&sim.FlagPaused == 0 {
			n++
		}
	}
	return n
}

type minHeap []engine.Duration

func (h minHeap) replaceMin(d engine.Duration) {
	i := 0
	for child := 1; child < len(h); child = 2*i + 1 {
		if child+1 < len(h) && h[child+1] < h[child] {
			child++
		}
		if d <= h[child] {
			break
		}
		h[i], i = h[child], child
	}
	h[i] = d
}

// Items names the first few cases of a kind of harm: "m14, m15", or "get ×3" for cases that read the same. It returns "" if they have no
// client operations.
func Items(c *sim.HarmCount, ops []sim.Op) string {
	var items []string
	counts, told := map[string]int{}, 0
	for _, h := range c.Found[:min(len(c.Found), repeatedItemsMax)] {
		if h.Op == 0 {
			continue
		}
		item := itemOf(c.Kind, &ops[h.Op-1])
		if counts[item] == 0 {
			if len(items) == itemsMax {
				break
			}
			items = append(items, item)
		}
		counts[item]++
		told++
	}
	for i, item := range items {
		if counts[item] > 1 {
			items[i] = say.Sprintf("%s ×%d", item, counts[item])
		}
	}
	if told > 0 && told < len(c.Found) {
		items = append(items, "…")
	}
	return strings.Join(items, ", ")
}

// repeatedItemsMax bounds the cases that Items reads.
const repeatedItemsMax = 99

func itemOf(kind sim.HarmKind, o *sim.Op) string {
	if named, ok := o.In.(interface{ RequestID(engine.OpID) string }); ok {
		return named.RequestID(o.ID)
	}
	if kind == sim.StaleReads {
		return phrase.Brief(o.In)
	}
	return phrase.Item(o.In)
}
