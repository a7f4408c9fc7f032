package findings

import (
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/search"
	"quorumlab/protocols/search/bounds"
	"quorumlab/protocols/search/random"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/internal/schema"
)

const (
	jobsMax      = 8
	nodesMax     = 50  // largest cluster that can be searched
	memoryUsual  = 256 // default memory limit of a search, in MB
	memoryAround = 64  // allowance for the rest of the module, in MB
	msMax        = 60_000
)

// A finder holds one worker's searches, and implements [schema.SearchRequests].
type finder struct {
	protocol func(string) *engine.Protocol
	jobs     map[string]*job
}

// A job is one search and its starting run.
type job struct {
	script *scenario.Script
	from   *sim.Recording
	start  string // from as a scenario, if it is not the given run
	bounds *bounds.Bounds
	large  bool            // random runs are more promising than the exhaustive search
	search *search.Search  // nil if the starting run already has a violation
	drawn  *random.Finding // the violation from a random run; nil if none
	result *result         // computed on the first tell request
}

// Verbs returns the model checker's request handlers.
func Verbs(protocol func(name string) *engine.Protocol) map[string]bridge.Verb {
	return schema.Verbs[bridge.Verb](schema.ServeSearch(&finder{protocol: protocol, jobs: map[string]*job{}}))
}

func (f *finder) Find(r *schema.Request) (*schema.SearchProgress, error) {
	if len(r.Args) == 0 {
		return nil, say.Errorf("find: expected a search ID")
	}
	ms, err := number(r.Args[1:], "ms", 1, msMax)
	if err != nil {
		return nil, err
	}
	memory, err := number(r.Args[1:], "memory", 16, 4096)
	if err != nil {
		return nil, err
	}
	if r.Body != "" {
		if err := f.begin(r.Args[0], r.Body); err != nil {
			return nil, err
		}
	}
	h, err := f.job("find", r.Args)
	if err != nil {
		return nil, err
	}
	if h.search != nil {
		if memory > 0 && h.search.GoOn(int64(memory)<<20) {
			limitHeap(memory)
		}
		if ms > 0 {
			h.search.For(time.Duration(ms) * time.Millisecond)
		}
		if err := h.search.Result().Error; err != nil {
			return nil, err
		}
	}
	return h.progress(), nil
}

func (f *finder) job(verb string, args []string) (*job, error) {
	if len(args) == 0 || f.jobs[args[0]] == nil {
		return nil, say.Errorf("%s: expected the ID of an existing search", verb)
	}
	return f.jobs[args[0]], nil
}

func (f *finder) Stop(r *schema.Request) (*schema.Empty, error) {
	if _, err := f.job("stop", r.Args); err != nil {
		return nil, err
	}
	delete(f.jobs, r.Args[0])
	return &schema.Empty{}, nil
}

// number parses the argument name=N. It returns 0 if the argument is absent.
func number(args []string, name string, least, most int) (int, error) {
	for _, a := range args {
		if v, ok := strings.CutPrefix(a, name+"="); ok {
			n, err := strconv.Atoi(v)
			if err != nil || n < least || n > most {
				return 0, say.Errorf("expected %s=%d to %d, not %s", name, least, most, engine.Quote(v))
			}
			return n, nil
		}
	}
	return 0, nil
}

// begin starts a search.
func (f *finder) begin(name, body string) error {
	if f.jobs[name] == nil && len(f.jobs) >= jobsMax {
		return say.Errorf("find: too many searches in this worker (limit %d)", jobsMax)
	}
	q, err := bounds.Read(body, f.protocol)
	if err != nil {
		return err
	}
	h := &job{script: q.Script, from: q.From, bounds: q.Bounds}
	if err := h.endLoads(); err != nil {
		return err
	}
	h.large = f.isLarge(q.Script.Cluster.Protocol, len(h.from.Head().Global().IDs))
	delete(f.jobs, name) // free the old search before allocating the new one
	if e := h.from.Head().Ending(); e == nil || e.Reason != sim.Violation || len(h.bounds.Mistakes) == 0 {
		if n := len(h.from.Head().Global().IDs); n > nodesMax {
			return say.Errorf("The state space of %d nodes is too large to explore. Use at most %d nodes.", n, nodesMax)
		}
		o := q.Options()
		o.From = h.from
		memory := h.bounds.Memory
		if memory == 0 {
			memory = memoryUsual
		}
		o.MaxBytes = int64(memory) << 20
		if h.search, err = search.New(q.Script.Cluster.Protocol, o); err != nil {
			return say.Errorf("%s", strings.TrimPrefix(err.Error(), "search: "))
		}
		limitHeap(memory)
	}
	f.jobs[name] = h
	return nil
}

// limitHeap sets the garbage collector's memory limit in a browser. Without it the heap can grow to five times the live data, and
// WebAssembly memory is never released.
func limitHeap(memory int) {
	if runtime.GOOS == "js" {
		debug.SetMemoryLimit(int64(memory+memoryAround) << 20)
	}
}

func (h *job) progress() *schema.SearchProgress {
	r := search.Result{Depth: 1}
	if h.search != nil {
		r = h.search.Result()
	}
	progress := &schema.SearchProgress{States: r.Distinct, Steps: r.Depth - 1, Wait: r.Frontier, Rate: int64(r.StatesPerSecond()),
		Bytes: r.Bytes, All: r.Exhausted, Limit: string(r.Limit), Clock: r.Clock, Large: h.large, Found: h.found(r.Violation)}
	if r.Exhausted {
		progress.Coverage = h.coverage()
	}
	return progress
}

func (h *job) coverage() *schema.SearchCoverage {
	c := h.search.Coverage()
	takesCommands := slices.ContainsFunc(h.script.Cluster.Protocol.Roles, func(r engine.Role) bool { return len(r.Commands) > 0 })
	return &schema.SearchCoverage{Gap: string(c.Gap), Idle: takesCommands && len(h.bounds.Commands) == 0, Missed: len(c.Bugs) > 0,
		Unchecked: engine.Plain(strings.Join(c.Unchecked, "; ")), Unexplored: engine.Plain(strings.Join(c.Unexplored, "; "))}
}

// found returns the starting run's violation if there is no search, and otherwise v.
func (h *job) found(v *search.Violation) *schema.SearchFinding {
	if h.search == nil {
		e := h.from.Head().Ending()
		return &schema.SearchFinding{Name: e.Name, Text: engine.Plain(e.Text), Steps: new(0), Before: new(h.from.Head().Now())}
	}
	if v == nil {
		return nil
	}
	return &schema.SearchFinding{Name: v.Name, Text: engine.Plain(v.Text), Steps: new(len(v.Moves))}
}
