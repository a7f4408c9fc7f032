// Package cluster runs one test of Maelstrom nodes: their network, services, clients and faults.
//
// One event loop serves virtual and real time. They differ only in how it waits, and in how it reaches a node.
//
// In virtual time the clock jumps to the next event. In real time the loop waits for that event, or for output from a process.
// A run has three phases, each of which schedules the next. For example, with the workload broadcast, partitions and a time limit
// of 20 s:
//
//  1. Setup: the nodes start, and each must answer init and then topology.
//  2. Workload: for 20 s, idle clients send broadcast and read requests at random intervals. Meanwhile a nemesis, as Jepsen calls
//     a source of faults, alternately partitions the nodes and heals the network.
//  3. Final reads: the faults end, and after 10 quiet seconds each client reads once more.
//
// The result is a [trace.Run] with every step, message and operation. This package stops a run whose node misbehaves, as by writing a
// line that is no message, but it is package check that judges the responses.
package cluster

import (
	"cmp"
	"container/heap"
	"context"
	"io"
	"math/rand/v2"
	"slices"
	"time"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/node"
	"quorumlab/protocols/maelstrom/internal/service"
	"quorumlab/protocols/maelstrom/internal/workload"
)

// A Config describes one run. It must be valid: see package maelstrom.
type Config struct {
	workload.Config

	// Exactly one of these is set: a Module runs in virtual time, and a Program in real time.
	Module  node.Module
	Program node.Program

	Seed        uint64
	TimeLimit   time.Duration // of the workload, without its setup and final reads
	Rate        float64       // requests per second; 0 for none
	LatencyDist string        // one of [LatencyDists]

	Nemesis         []string // some of [Faults]
	NemesisInterval time.Duration

	// Lenient clients follow Maelstrom's: a malformed response has an unknown outcome, and a stray one is ignored. Otherwise
	// these stop the run.
	Lenient bool

	MessagesMax int // a run that sends more is not checked

	// These get a line for each line of a node's standard error, each message sent, and each message received. Each may be nil.
	LogStderr, LogSend, LogReceive io.Writer

	// Progress is called before each event, and at least five times a second in real time. It may be nil.
	Progress func(now time.Duration, soFar *trace.Run)
}

// A StartError says that a node did not get as far as its first init_ok.
type StartError struct{ trace.Finding }

func (e *StartError) Error() string { return e.Text }

// Run runs a test to its end, and leaves no node running. Its error is a *[StartError], ctx's error, or a failure of the host.
func Run(ctx context.Context, c Config) (*trace.Run, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	w := newWorld(ctx, c)
	if c.Module != nil {
		if err := c.Module.Reset(ctx); err != nil {
			return nil, err
		}
	}
	defer w.killProcesses()
	w.begin()
	w.loop()
	w.run.End = w.now
	slices.SortStableFunc(w.run.Logs, func(a, b trace.Log) int { return cmp.Compare(a.Step, b.Step) })
	if w.err != nil {
		return nil, w.err
	}
	return w.run, nil
}

// A world is the state of a run. Only the goroutine of its loop uses it.
type world struct {
	Config
	ctx      context.Context
	run      *trace.Run
	workload *workload.Workload

	now       time.Duration // it never decreases
	queue     queue
	scheduled int         // events so far
	outside   chan func() // what processes report, in real time
	done      bool
	err       error // if it is set, so is done

	network
	machines map[string]*machine
	services map[string]service.Service
	clients  map[string]*client
	admin    *client // it sends init and topology

	births        *rand.Rand
	epoch         time.Time
	deadline      time.Duration // when the workload ends; 0 until it starts
	logBytes      int
	responseBytes int
	unread        int             // the sum over the machines
	succeeded     map[string]bool // the types of request that have succeeded
}

// Each purpose has its own random stream, so that a change to one, such as a shorter time limit, leaves the others alone.
const (
	requestStream = iota + 1
	arrivalStream
	latencyStream
	birthStream
	serviceStreams = 10
	faultStreams   = 20
)

func (c *Config) stream(n int) *rand.Rand {
	const spread = 0x9e3779b97f4a7c15 // neighboring seeds would start alike
	return rand.New(rand.NewPCG(c.Seed*spread, uint64(n)*spread))
}

func newWorld(ctx context.Context, c Config) *world {
	w := &world{
		Config: c, ctx: ctx, outside: make(chan func(), 64), network: newNetwork(c.stream(latencyStream)), births: c.stream(birthStream),
		run:      &trace.Run{Workload: c.Name, Seed: c.Seed, Virtual: c.Module != nil, Nodes: c.Nodes},
		workload: workload.New(c.Config, c.stream(requestStream)),
		machines: map[string]*machine{}, services: map[string]service.Service{}, clients: map[string]*client{},
		succeeded: map[string]bool{},
	}
	const year = 365 * 24 * time.Hour
	w.epoch = time.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC).Add(time.Duration(w.births.Int64N(int64(year))))
	for _, name := range c.Nodes {
		w.machines[name] = &machine{name: name, wake: trace.Never}
	}
	for i, name := range service.Names() {
		w.services[name] = service.New(name, c.stream(serviceStreams+i))
	}
	return w
}

// after schedules an event. Events of the same time run in the order in which they were scheduled.
func (w *world) after(d time.Duration, do func()) { w.at(w.now+d, do) }

func (w *world) at(t time.Duration, do func()) {
	w.scheduled++
	heap.Push(&w.queue, event{t, w.scheduled, do})
}

// loop runs events until the run is done. Until then one is always scheduled: a request's timeout, if nothing else.
func (w *world) loop() {
	began := time.Now()
	for !w.done {
		if w.Progress != nil {
			w.Progress(w.now, w.run)
		}
		if err := w.ctx.Err(); err != nil {
			w.abort(err)
			return
		}
		// All that is due comes before the next report, which can hold hundreds of messages. Otherwise a flood would delay the clock.
		switch next := w.queue[0].at; {
		case next <= w.now:
			heap.Pop(&w.queue).(event).do()
		case w.run.Virtual:
			w.now = next
		default:
			w.waitInRealTime(began)
		}
	}
}

// waitInRealTime handles at most one report of a process, and waits for it no longer than until the next event.
func (w *world) waitInRealTime(began time.Time) {
	const waitMax = 200 * time.Millisecond
	var report func()
	select {
	case report = <-w.outside:
	default:
		if wait := min(w.queue[0].at-time.Since(began), waitMax); wait > 0 {
			select {
			case report = <-w.outside:
			case <-time.After(wait):
			}
		}
	}
	w.now = time.Since(began)
	if report != nil {
		report()
	}
}

// stop ends the run with a finding, unless it has ended.
func (w *world) stop(f trace.Finding) {
	if !w.done {
		w.done, w.run.Stopped = true, &f
	}
}

// abort ends the run without a trace, unless it has ended.
func (w *world) abort(err error) {
	if !w.done {
		w.done, w.err = true, err
	}
}

// step begins a step, and returns its index.
func (w *world) step(s trace.Step) int {
	s.At = w.now
	w.run.Steps = append(w.run.Steps, s)
	return len(w.run.Steps) - 1
}

func (w *world) inject(f recording.Fault) { w.step(trace.Step{Kind: recording.Inject, Fault: &f}) }
