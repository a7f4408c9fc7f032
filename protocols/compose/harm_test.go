package compose_test

import (
	"flag"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

var (
	systemCount = flag.Int("systems", 30, "how many generated systems are compared with a read-back")
	firstSystem = flag.Int("first-system", 1, "the seed of the first of them")
)

const (
	auditBound = 45 * engine.Second
	drainTime  = 2 * engine.Minute // longer than any client's timeout
)

// Each system suffers faults, heals, and is audited. Another client then reads every row and charge, lets the system drain, and reads them
// again. The counters must name the same requests as those reads do.
//
// To repeat one: go test ./protocols/compose -run GeneratedSystems -first-system 17 -systems 1
func TestCountersAgreeWithAReadBackOfGeneratedSystems(t *testing.T) {
	harmed, harmless, failures := map[sim.HarmKind]int{}, 0, 0
	for seed := *firstSystem; seed < *firstSystem+*systemCount && failures < 10; seed++ {
		if !t.Run(strconv.Itoa(seed), func(t *testing.T) {
			kinds := newTrial(t, generate(seed)).run()
			for _, k := range kinds {
				harmed[k]++
			}
			if len(kinds) == 0 {
				harmless++
			}
		}) {
			failures++
		}
	}
	t.Logf("systems with each kind of harm: %v; with none: %d", harmed, harmless)
	if *systemCount < 30 || t.Failed() {
		return
	}
	if len(harmed) < len(sim.AllHarmKinds()) || harmless == 0 {
		t.Errorf("the systems don't test each counter on both right and wrong runs: %v, and %d without harm", harmed, harmless)
	}
}

// A trial is the run of one generated system.
type trial struct {
	*testing.T
	system *generated
	script *scenario.Script
	world  *sim.World
	lines  []string
	seen   []sim.HarmKind
}

func newTrial(t *testing.T, g *generated) *trial {
	r := &trial{T: t, system: g}
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("the scenario:\n%s%s", &r.system.text, strings.Join(r.lines, "\n"))
		}
	})
	r.script = mustCompile(t, r.system.text.String())
	options := r.script.Cluster.Options
	options.NoTrace, options.NoFirm, options.Check = true, true, false
	var err error
	if r.world, err = sim.New(r.script.Cluster.Protocol, options); err != nil {
		t.Fatal(err)
	}
	return r
}

func (r *trial) parse(line string) scenario.Statement {
	item, err := r.script.ParseLine(0, line)
	if err != nil {
		r.Fatal(err)
	}
	return item.Do
}

func (r *trial) do(line string) {
	r.lines = append(r.lines, fmt.Sprintf("at %v %s", engine.Duration(r.world.Now()), line))
	if err := r.world.Apply(r.parse(line).(scenario.Act).Action); err != nil {
		r.Fatalf("%s: %v", line, err)
	}
}

func (r *trial) wait(d engine.Duration) {
	if r.world.RunTo(sim.Position{At: r.world.Now() + engine.Time(d)}); r.world.Ending() != nil {
		r.Fatalf("the run has ended: %+v", r.world.Ending())
	}
}

// command gives a command, and waits for its result.
func (r *trial) command(line string) *sim.Op {
	r.do("command " + line)
	op := len(r.world.Ops()) - 1
	for pause := 10 * engine.Millisecond; r.world.Ops()[op].Open(); pause = min(2*pause, engine.Second) {
		if r.wait(pause); r.world.Now()-r.world.Ops()[op].CallAt > engine.Time(5*engine.Minute) {
			r.Fatalf("%s has no result", line)
		}
	}
	return &r.world.Ops()[op]
}

func (r *trial) measure(goal string) int {
	return int(r.parse("expect " + goal + " = 0").(scenario.Expect).Goal.Value(r.world))
}

// suffer runs the requests and the faults.
func (r *trial) suffer() {
	for _, e := range r.system.timeline(r.script.Cluster.Protocol.System.Machines) {
		if d := engine.Duration(e.at)*engine.Millisecond - engine.Duration(r.world.Now()); d > 0 {
			r.wait(d)
		}
		r.do(e.line)
	}
}

// run returns the kinds of harm that the read-back has found.
func (r *trial) run() []sim.HarmKind {
	g, machines := r.system, r.script.Cluster.Protocol.System.Machines
	r.suffer()
	// Either the audit has to wait for the system, or the workers are down and the wait times out.
	var stopped []string
	if g.background != "" && g.oneIn(2) {
		stopped = slices.DeleteFunc(slices.Clone(machines), func(m string) bool { return !strings.HasPrefix(m, g.background+".") })
	}
	for _, m := range stopped {
		r.do("crash " + m)
	}
	r.wait(engine.Second)
	audit := r.command("people.1 audit of=order")
	drained := engine.Duration(audit.ReturnAt-audit.CallAt) < auditBound
	counted, before := r.counters(), r.readBack()
	for _, m := range stopped {
		r.do("restart " + m)
	}
	r.wait(drainTime)
	after := r.readBack()
	if drained {
		before = after
	}
	r.compare("the first audit", counted, before, after)
	r.command("people.1 audit of=order")
	r.compare("the second audit", r.counters(), after, after)
	return r.seen
}

type requests map[sim.HarmKind][]engine.OpID

func (r *trial) counters() requests {
	counted := requests{}
	for _, c := range r.world.AllHarms() {
		if c.Unmeasured != "" && c.Kind.Measured(r.script.Cluster.Protocol) || r.measure("unchecked") > 0 {
			r.Fatalf("%v: %s; %d unchecked", c.Kind, c.Unmeasured, r.measure("unchecked"))
		}
		for _, h := range c.Found {
			counted[c.Kind] = append(counted[c.Kind], h.Op)
		}
		slices.Sort(counted[c.Kind])
	}
	return counted
}

// effects has how often each order was stored and, if orders are charged, how often it was charged.
type effects map[engine.OpID][]int

// read returns the number that one of the reader's routes finds.
func (r *trial) read(route string) (n int) {
	for range 30 {
		if c, ok := r.command("reader.1 visit " + route).Out.(machine.Confirmed); ok {
			n, _ = strconv.Atoi(c.Value)
			return n
		}
		r.wait(engine.Second)
	}
	r.Fatalf("%s can't be read", route)
	return 0
}

func (r *trial) readBack() effects {
	found := effects{}
	for i, route := range r.system.routes {
		if op := engine.OpID(i + 1); route == "order" {
			if found[op] = []int{r.read("row-" + machine.RequestID(op))}; !r.system.counts {
				found[op][0] /= 100
			}
			if r.system.charges {
				found[op] = append(found[op], r.read("pay-"+machine.RequestID(op)))
			}
		}
	}
	return found
}

// compare checks counters against the effects at the time of their audit, and those after the system has drained.
func (r *trial) compare(audit string, counted requests, then, finally effects) {
	want, deadLetters := requests{}, 0
	if r.system.deadLetters {
		deadLetters = r.measure("queue.dead")
	}
	for i := range r.system.routes {
		o := &r.world.Ops()[i]
		add := func(k sim.HarmKind, is bool) {
			if is {
				want[k] = append(want[k], o.ID)
			}
		}
		if r.system.routes[i] != "order" {
			add(sim.StaleReads, r.isStale(o))
			continue
		}
		late, gone := o.Succeeded() && slices.Min(then[o.ID]) == 0, o.Succeeded() && slices.Min(finally[o.ID]) == 0
		if gone && deadLetters > 0 && slices.Contains(counted[sim.StillWaiting], o.ID) { // no client can read that queue, only its length
			deadLetters, gone = deadLetters-1, false
		}
		add(sim.LostWrites, gone)
		add(sim.StillWaiting, late && !gone)
		add(sim.DuplicateWrites, slices.Max(then[o.ID]) > 1)
		add(sim.FailedButApplied, !o.Succeeded() && slices.Max(then[o.ID]) > 0)
	}
	for _, k := range sim.AllHarmKinds() {
		if !slices.Equal(counted[k], want[k]) {
			r.Errorf("%v after %s: counted %v, but the read-back finds %v", k, audit, counted[k], want[k])
		}
		if want[k] != nil && !slices.Contains(r.seen, k) {
			r.seen = append(r.seen, k)
		}
	}
}

// isStale reports whether a read has returned a value that some write had certainly replaced before the read began.
func (r *trial) isStale(read *sim.Op) bool {
	got, ok := read.Out.(machine.Confirmed)
	if !ok || read.In.(machine.Visit).Route != "read" {
		return false
	}
	ops := r.world.Ops()[:generatedRequests]
	source := slices.IndexFunc(ops, func(o sim.Op) bool { return machine.RequestID(o.ID) == got.Value })
	return slices.ContainsFunc(ops, func(w sim.Op) bool {
		written, ok := w.Out.(machine.Confirmed)
		return ok && w.In.(machine.Visit).Route == "write" && written.Key == got.Key && w.Return < read.Call &&
			(source < 0 || ops[source].Succeeded() && ops[source].Return < w.Call)
	})
}
