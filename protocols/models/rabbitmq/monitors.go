package rabbitmq

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// Facts that nodes report to the monitors.
type (
	// Promised means that a publisher has received a confirm.
	Promised struct{ Job string }
	// Acked means that a consumer has sent an ack.
	Acked struct{ Job string }
	// Settled means that a broker has removed a message as acknowledged.
	Settled struct {
		Job string
		By  engine.NodeID
	}
	// Gone means that a broker has let a message go by design: it was unroutable, discarded or auto-acked.
	Gone struct{ Job string }
	// Has lists the jobs that a broker holds when it starts serving. With quorum queues, Term is the term that it leads.
	Has struct {
		Jobs []string
		Term int
	}

	// unfinished tracks jobs that are acked before they are processed: By is 1 at the ack, and −1 when processing ends.
	unfinished struct {
		Job string
		By  int
	}
	// restarted means that a consumer has lost the deliveries that it held in memory.
	restarted struct{}
)

func monitors() []engine.Monitor {
	return []engine.Monitor{
		{Name: "responsible", Title: "A confirmed message stays queued until it is acked or discarded",
			Counterpart: engine.Counterpart{Counter: "lost-writes",
				OnlyCounter: "A message that is discarded by design still counts as lost: if it is unroutable, overflows its queue or is auto-acked. " +
					"So does a transient one whose broker has not restarted yet."},
			New: func() engine.Observer {
				return &retentionMonitor{Owed: map[string]bool{}, Over: map[string]int{}, Acked: map[ackKey]int{}}
			},
			Guaranteed: engine.Unless(func(p Params) string {
				if !p.Persistent && p.QueueType == classic {
					return "persistent=false"
				}
				return ""
			})},
		{Name: "at least once", Title: "A consumer finishes every job that it acks",
			Counterpart: engine.Counterpart{Counter: "lost-writes"},
			New:         func() engine.Observer { return &earlyAcks{Open: map[ackKey]int{}} },
			Applies: engine.Unless(func(p Params) string {
				if p.Ack == ackAuto { // consumers send no acks
					return "ack=" + ackAuto
				}
				return ""
			}),
			Guaranteed: engine.Unless(func(p Params) string {
				if p.Ack != ackLate {
					return "ack=" + p.Ack
				}
				return ""
			})},
	}
}

// earlyAcks are the jobs that consumers have acked and not finished.
type earlyAcks struct{ Open map[ackKey]int }

func (a *earlyAcks) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case unfinished:
		w := ackKey{at, f.Job}
		if a.Open[w] += f.By; a.Open[w] == 0 {
			delete(a.Open, w)
		}
	case restarted:
		lost := ""
		for w, open := range a.Open { // order: the first by name is reported
			if w.By != at {
				continue
			}
			if delete(a.Open, w); open > 0 && (lost == "" || w.Job < lost) {
				lost = w.Job
			}
		}
		if lost != "" {
			return engine.Violated("%v acked %s and crashed before it finished processing it", at, engine.Quote(lost))
		}
	}
	return nil
}

// A retentionMonitor checks that brokers keep each confirmed message until it is acked or discarded.
type retentionMonitor struct {
	Owed  map[string]bool // confirmed, but not yet acked or discarded
	Over  map[string]int  // how many times it was acked or discarded before its confirm arrived
	Acked map[ackKey]int  // acks that no broker has processed yet
	Term  int             // the latest term in which a leader has started serving
}

// An ackKey identifies one consumer's ack of a job.
type ackKey struct {
	By  engine.NodeID
	Job string
}

func (d *retentionMonitor) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Promised:
		if d.Over[f.Job] == 0 {
			d.Owed[f.Job] = true
		} else if d.Over[f.Job]--; d.Over[f.Job] == 0 {
			delete(d.Over, f.Job)
		}
	case Acked:
		d.Acked[ackKey{at, f.Job}]++
		d.release(f.Job)
	case Gone:
		d.release(f.Job)
	case Settled:
		w := ackKey{f.By, f.Job}
		if d.Acked[w] == 0 {
			return engine.Violated("%v removed %s from its queue without an ack from %v", at, engine.Quote(f.Job), f.By)
		}
		if d.Acked[w]--; d.Acked[w] == 0 {
			delete(d.Acked, w)
		}
	case Has:
		if f.Term < d.Term {
			break // a stale leader can't commit anything, so it may lack messages
		}
		d.Term = f.Term
		return d.checkRecovered(at, f.Jobs)
	}
	return nil
}

func (d *retentionMonitor) release(job string) {
	if !d.Owed[job] {
		d.Over[job]++
	}
	delete(d.Owed, job)
}

// checkRecovered checks that a broker that starts serving has every outstanding confirmed message.
func (d *retentionMonitor) checkRecovered(at engine.NodeID, jobs []string) error {
	has := map[string]bool{}
	for _, job := range jobs {
		has[job] = true
	}
	lost := ""
	for job := range d.Owed { // order: the first by name is reported
		if !has[job] && (lost == "" || job < lost) {
			lost = job
		}
	}
	if lost != "" {
		return engine.Violated("%v recovered without %s, which had been confirmed", at, engine.Quote(lost))
	}
	return nil
}

func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "one holder", Title: "Each message is either ready or held by one consumer", Check: func(g *engine.Global) error {
			for id, n := range engine.Changed[*broker](g) {
				has := 0
				for _, q := range n.queues {
					has += len(q.Jobs)
				}
				if has != n.stored {
					return engine.Violated("%v is responsible for %s, but its queues hold %d", id, say.Count(n.stored, "message", "messages"), has)
				}
			}
			return nil
		}, Says: func(g *engine.Global) string {
			ready, unacked := 0, 0
			for _, n := range engine.Each[*broker](g) {
				for _, q := range n.queues {
					ready, unacked = ready+q.Ready, unacked+len(q.Jobs)-q.Ready
				}
			}
			return say.Sprintf("%d ready, %d unacked", ready, unacked)
		}},
		{Name: "prefetch", Title: "No consumer exceeds its prefetch limit", Check: func(g *engine.Global) error {
			for id, n := range engine.Changed[*broker](g) {
				for _, c := range n.channels {
					if c.Prefetch > 0 && !c.NoAck && c.Unacked > c.Prefetch {
						return engine.Violated("%v has %d unacked deliveries to %v, whose prefetch limit is %d", id, c.Unacked, c.To, c.Prefetch)
					}
				}
			}
			return nil
		}},
	}
}
