package cluster

import (
	"math/rand/v2"
	"slices"
	"time"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
)

const (
	// Nodes start at different moments within this time, because programs seed their generators from the clock.
	startSpread = 20 * time.Millisecond
	initTimeout = 10 * time.Second
	// quiet is the time between the last heal and the final reads.
	quiet = 10 * time.Second
)

// begin schedules the first events. Each phase then starts the next: setup, the workload with its faults, and the final reads.
func (w *world) begin() {
	for _, name := range w.Nodes {
		w.at(time.Microsecond+upTo(w.births, startSpread), func() {
			w.step(trace.Step{Kind: recording.Start, Host: name})
			w.start(w.machines[name])
		})
	}
	w.admin = w.addClient("")
	w.at(startSpread+time.Millisecond, func() {
		allReady := countdown(len(w.Nodes), w.startWorkload)
		for _, name := range w.Nodes {
			w.setUp(w.machines[name], allReady)
		}
	})
}

// countdown returns a function whose nth call calls then.
func countdown(n int, then func()) func() {
	return func() {
		n--
		if n == 0 {
			then()
		}
	}
}

// setUp sends a new process init, and then the workload's setup.
func (w *world) setUp(m *machine, then func()) {
	// A process that restarts may need other nodes, so its time counts from the last heal.
	timeout := max(0, w.deadline-w.now) + initTimeout
	becomeReady := func() {
		m.phase = ready
		w.release(m)
		then()
	}
	w.admin.call(m.name, trace.Object{"type": "init", "node_id": m.name, "node_ids": w.Nodes}, timeout, func(init *call) {
		switch {
		case init.op.Outcome != trace.OK:
			w.stopNode(m, w.notSetUp(m, init))
		case w.workload.Setup == nil:
			becomeReady()
		default:
			w.admin.call(m.name, w.workload.Setup, timeout, func(setup *call) {
				if setup.op.Outcome != trace.OK {
					w.stop(w.notSetUp(m, setup))
					return
				}
				becomeReady()
			})
		}
	})
}

// stopNode ends the run because of a node. If no node has ever answered init, the program can't start.
func (w *world) stopNode(m *machine, f trace.Finding) {
	initialized := slices.ContainsFunc(w.run.Messages, func(m trace.Message) bool { return m.Type == "init_ok" && m.Request > 0 })
	if !initialized && m.phase != ready {
		w.abort(&StartError{f})
	}
	w.stop(f)
}

// A generator gives tasks to idle clients at random intervals, as Jepsen's stagger does.
type generator struct {
	*world
	random  *rand.Rand
	all     []*client
	idle    []*client
	overdue bool // a task is due, but no client is idle
	over    bool // the time limit has passed
	nemeses []*nemesis
}

func (w *world) startWorkload() {
	g := &generator{world: w, random: w.stream(arrivalStream)}
	w.deadline = w.now + w.TimeLimit
	for i := range w.Concurrency {
		g.all = append(g.all, w.addClient(w.Nodes[i%len(w.Nodes)]))
	}
	g.idle = slices.Clone(g.all)
	w.at(w.deadline, func() {
		g.over = true
		for _, n := range g.nemeses {
			n.end()
		}
		g.finishIfIdle()
	})
	g.nemeses = w.startNemeses()
	if w.Rate > 0 {
		g.issue(w.now)
	}
}

// issue starts the task that is due at a time. The next one counts from that time, so a late timer does not lower the rate.
func (g *generator) issue(due time.Duration) {
	g.overdue = len(g.idle) == 0
	if g.over || g.overdue {
		return
	}
	i := g.random.IntN(len(g.idle))
	c := g.idle[i]
	g.idle = slices.Delete(g.idle, i, i+1)
	next := due + upTo(g.random, time.Duration(2*float64(time.Second)/g.Rate))
	g.at(next, func() { g.issue(next) })
	g.workload.Next(c, func() {
		g.idle = append(g.idle, c)
		if g.over {
			g.finishIfIdle()
		} else if g.overdue {
			g.issue(g.now)
		}
	})
}

func (g *generator) finishIfIdle() {
	finish := func() { g.done = true }
	switch {
	case len(g.idle) < len(g.all):
	case g.workload.Final == nil:
		finish()
	default:
		g.after(quiet, func() {
			allDone := countdown(len(g.all), finish)
			for _, c := range g.all {
				c.final = true
				g.workload.Final(c, allDone)
			}
		})
	}
}
