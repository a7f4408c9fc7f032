package runner

import (
	"context"
	"fmt"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A Run is one execution of a plan on real servers.
type Run struct {
	clock
	Plan         *conformance.Plan
	Installation Installation
	// Serial numbers the runs that share servers.
	Serial int
	// Observer is a host outside the scenario, which no fault or latency affects.
	Observer *Node

	bench     *Bench
	driver    Driver
	ctx       context.Context
	fail      context.CancelCauseFunc
	verbose   bool
	simulated atomic.Pointer[sim.World]
	history   operations
	actedAt   engine.Time
	links     map[[2]*Node]sim.Link // what link actions have overridden

	mu    sync.Mutex
	nodes []*Node
}

// A Report is what one run measured.
type Report struct {
	// Values has the real value of each check of each step, or "" if it is unobserved.
	Values [][]string
	// Shortened has the time waited, by step, where that was less than the line says.
	Shortened map[int]engine.Duration
	// Lag is the longest that the runner overslept.
	Lag time.Duration
}

// Simulated returns the simulated cluster at the current line. It is for mirroring choices, and must not be changed.
func (r *Run) Simulated() *sim.World { return r.simulated.Load() }

// Params returns the protocol's parameters at the current line.
func (r *Run) Params() any { return r.Simulated().Params() }

// Nodes returns the nodes whose IDs have a letter, in the order of their IDs.
func (r *Run) Nodes(letter byte) []*Node {
	nodes := slices.DeleteFunc(r.all(), func(n *Node) bool { return n.ID().Letter() != letter })
	slices.SortFunc(nodes, func(a, b *Node) int { return int(a.ID()) - int(b.ID()) })
	return nodes
}

// Node returns the node that currently has an ID, or nil.
func (r *Run) Node(id engine.NodeID) *Node {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, n := range r.nodes {
		if n.ID() == id {
			return n
		}
	}
	return nil
}

func (r *Run) all() []*Node {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.nodes)
}

// Reaches reports whether the network carries packets from one node to another.
func (r *Run) Reaches(from, to *Node) bool { return r.bench.network.Reaches(from.Host, to.Host) }

// Logf prints what a client saw, with -v.
func (r *Run) Logf(format string, args ...any) {
	if r.verbose && r.ctx.Err() == nil {
		fmt.Fprintf(os.Stderr, "%10s  %s\n", conformance.FormatDuration(engine.Duration(r.Now())), fmt.Sprintf(format, args...))
	}
}

// Fail abandons the run because the driver can't go on. It is not for failures of the program under test.
func (r *Run) Fail(err error) { r.fail(err) }

// play executes the plan on a running cluster.
func (r *Run) play() (*Report, error) {
	report := &Report{Values: make([][]string, len(r.Plan.Steps)), Shortened: map[int]engine.Duration{}}
	issued := map[int]*operation{}
	lag := watchLag()
	r.start()
	for i, step := range r.Plan.Steps {
		r.simulated.Store(step.Before)
		r.Logf("> %s", step.Line)
		values, err := make([]string, len(step.Checks)), error(nil)
		switch do := step.Do.(type) {
		case scenario.Act:
			issued[i], err = r.act(do.Action, step)
		case scenario.Pass:
			var waited engine.Duration
			if waited, err = r.pass(i, do.For, values); waited < do.For {
				report.Shortened[i] = waited
			}
		case scenario.Until:
			err = r.until(do, step, values)
		case scenario.Expect:
			err = r.expect(step, values)
		}
		if err == nil {
			err = context.Cause(r.ctx)
		}
		if err != nil {
			lag()
			return nil, fmt.Errorf("%s: %w", step.Line, err)
		}
		report.Values[i] = values
	}
	for i, op := range issued {
		if op != nil {
			r.history.report(op, r.Plan.Steps[i].Checks, report.Values[i])
		}
	}
	report.Lag = lag()
	return report, nil
}
