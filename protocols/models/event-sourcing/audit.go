package eventsourcing

import (
	"math"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// lostWrites finds acknowledged appends whose event is not in the log at its version.
func lostWrites(g *engine.Global, ops []engine.Op) (lost []engine.Harm) {
	events, claimed := logOf(g), map[int]bool{}
	for i := len(ops) - 1; i >= 0; i-- { // a store that lost its disk gives a version again, and the later event is the one that it has
		o := &ops[i]
		a, ok := o.Out.(Appended)
		if !ok {
			continue
		}
		if a.Version < len(events) && events[a.Version].isOf(o) && !claimed[a.Version] {
			claimed[a.Version] = true
			continue
		}
		lost = append(lost, engine.Harm{Op: o.ID, Text: say.Sprintf("%v's %s was acknowledged as version %d, but is not in the log", o.Client, engine.Print(o.In), a.Version)})
	}
	slices.Reverse(lost)
	return lost
}

// isOf reports whether an operation can have appended the event.
func (e Event) isOf(o *engine.Op) bool {
	var same bool
	switch c := o.In.(type) {
	case Deposit:
		same = e.Type == moneyDeposited && e.Amount == c.Amount
	case Withdraw:
		same = e.Type == moneyWithdrawn && e.Amount == -c.Amount
	case Correct:
		same = e.Corrects == c.Event
	}
	return same && e.Name.Client == o.Client
}

// authors returns the operation that appended each event, or nil where that can't be told.
//
// A client numbers its operations from 1 in each incarnation. So any acknowledged append places the other events of its incarnation.
// Without one, an event is attributed to the client's next operation that can have appended it.
func authors(events []Event, ops []engine.Op) []*engine.Op {
	byClient, first := map[engine.NodeID][]*engine.Op{}, map[Name]int{} // first: by incarnation, the index of its first operation
	for i := range ops {
		o := &ops[i]
		if a, ok := o.Out.(Appended); ok && a.Version < len(events) && events[a.Version].isOf(o) {
			name := events[a.Version].Name
			first[Name{Client: o.Client, Life: name.Life}] = len(byClient[o.Client]) - name.N + 1
		}
		byClient[o.Client] = append(byClient[o.Client], o)
	}
	all, next := make([]*engine.Op, len(events)), map[engine.NodeID]int{}
	for version, e := range events {
		own, life := byClient[e.Name.Client], Name{Client: e.Name.Client, Life: e.Name.Life}
		if _, known := first[life]; !known && life.Life > 0 {
			at := max(next[life.Client], e.Name.N-1)
			for at < len(own) && (own[at].Acknowledged() || !e.isOf(own[at])) {
				at++
			}
			first[life] = at - e.Name.N + 1
		}
		if at := first[life] + e.Name.N - 1; at >= 0 && at < len(own) && e.isOf(own[at]) {
			all[version], next[life.Client] = own[at], at+1
		}
	}
	return all
}

// duplicateWrites finds operations that have several events in the log.
func duplicateWrites(g *engine.Global, ops []engine.Op) (duplicated []engine.Harm) {
	events, times := logOf(g), map[Name]int{}
	var by []*engine.Op
	for version, e := range events {
		name := e.Name.operation()
		if times[name]++; times[name] != 2 {
			continue
		}
		if by == nil {
			by = authors(events, ops)
		}
		h := engine.Harm{Text: say.Sprintf("%v's %s was appended again as version %d", name.Client, e.text(), version)}
		if by[version] != nil {
			h.Op = by[version].ID
		}
		duplicated = append(duplicated, h)
	}
	return duplicated
}

// refusedButAppended finds operations whose retry was refused, although an earlier attempt had been appended.
func refusedButAppended(g *engine.Global, ops []engine.Op) (applied []engine.Harm) {
	reported := map[engine.OpID]bool{}
	for version, o := range authors(logOf(g), ops) {
		if o != nil && o.Failed() && !reported[o.ID] {
			reported[o.ID] = true
			applied = append(applied, engine.Harm{Op: o.ID,
				Text: say.Sprintf("%v's %s was refused, but is in the log as version %d", o.Client, engine.Print(o.In), version)})
		}
	}
	return applied
}

// staleReads finds balances that lack an event which was acknowledged before the query began.
func staleReads(_ *engine.Global, ops []engine.Op) (stale []engine.Harm) {
	var acknowledged []int64 // by version: when that version or a later one was first acknowledged
	for i := range ops {
		if a, ok := ops[i].Out.(Appended); ok {
			for len(acknowledged) <= a.Version {
				acknowledged = append(acknowledged, math.MaxInt64)
			}
			for v := a.Version; v >= 0 && acknowledged[v] > ops[i].Return; v-- {
				acknowledged[v] = ops[i].Return
			}
		}
	}
	for i := range ops {
		o := &ops[i]
		a, ok := o.Out.(Amount)
		b, _ := o.In.(Balance)
		if next := a.Version + 1; ok && (b.At == 0 || next <= b.At) && next < len(acknowledged) && acknowledged[next] < o.Call {
			stale = append(stale, engine.Harm{Op: o.ID, Text: say.Sprintf("%v's %s returned %s", o.Client, engine.Print(o.In), a.Text())})
		}
	}
	return stale
}
