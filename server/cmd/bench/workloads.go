package main

import (
	"fmt"
	"os"
	"path/filepath"

	"quorumlab/lessons"
	"quorumlab/server/assets"
	"quorumlab/server/internal/content/labs"
	"quorumlab/wasm/modules"
)

// A workload is a sequence of phases from workloads.js, which run on one instance of a shipped module.
type workload struct {
	name, module string
	gogc         string            // as the site's workers set it for this module
	input        map[string]string // for the phases
	phases       []phase
}

// A phase is the unit whose CPU time is measured. One without a name only prepares the next.
type phase struct {
	script string
	name   string
	unit   string  // "s" or "ms" for each operation, or a rate such as "events/s"
	goal   float64 // in that unit
	ratio  float64 // the goal for its CPU time ÷ the calibration's, where the machine's speed would decide the other
	target float64 // the goal for its CPU time ÷ targetRelease's
}

// The same challenge as in BenchmarkTwoHundredSeeds: its rules, the user's action, and the scenario.
const loadedChallenge = `goal success c1 >= 99%
goal p99 c1 <= 200ms
judge
budget set=1
with set queue=0..10000
within 10s
seeds 200
----
at 0s set queue=100
----
cluster rpc service=1 transport=http deadline=1s workers=12 queue=9 takes=20ms latency=1ms seed=1
load c1 get every=exp(2ms) until=10000ms
`

// headlineWorkloads are gated against the calibration, and compared between builds.
func headlineWorkloads() ([]workload, error) {
	checkout, err := os.ReadFile("protocols/compose/testdata/steady.txt")
	if err != nil {
		return nil, err
	}
	raft, err := os.ReadFile("protocols/script/testdata/programs/raft.py")
	if err != nil {
		return nil, err
	}
	return []workload{
		{"checkout", "system", "25", map[string]string{"scenario": string(checkout)}, []phase{
			{script: "open", name: "1 min of the checkout at 100 requests/s", unit: "s", ratio: 80, target: 0.55},
			{script: "seek", name: "An average seek in that minute", unit: "ms", ratio: 1.97}}},
		{"seeds", modules.Find, "400", map[string]string{"challenge": loadedChallenge}, []phase{
			{script: "seeds", name: "200 seeds of 10 s at 500 requests/s", unit: "s", ratio: 356, target: 0.8}}},
		{"search", modules.Find, "400", nil, []phase{
			{script: "search", name: "Exhaustive search of a two-phase commit transfer", unit: "s", goal: 2, target: 0.8}}},
		{"replay", "raft", "400", map[string]string{"scenario": "cluster raft nodes=5 seed=1\nrun 60s\n"}, []phase{
			{script: "open"},
			{script: "replay", name: "Replay of 10,000 etcd/raft events", unit: "ms", goal: 60, target: 0.8}}},
		{"python", modules.Script, "400", map[string]string{"scenario": string(raft)}, []phase{
			{script: "open"},
			{script: "events", name: "The Raft example in Python", unit: "events/s", ratio: 0.0058}}},
	}, nil
}

// labsWorkload grades the reference solution of each lab.
func labsWorkload() (workload, error) {
	w := workload{name: "labs", module: modules.ScriptFind, gogc: "400", input: map[string]string{}}
	all, err := labs.BuiltIn()
	if err != nil {
		return w, err
	}
	for _, l := range all {
		reference, err := lessons.FindSolution(l.ID, "reference")
		if err != nil {
			return w, err
		}
		w.input[l.ID] = reference.Code + "\n==== lab\n" + l.ChecksText
		w.phases = append(w.phases, phase{script: "grade " + l.ID, name: l.ID})
	}
	return w, nil
}

// open starts the workload's module from the built site of a checkout.
func (w workload) open(b *browser, checkout string) (tab, error) {
	site, err := assets.Open(os.DirFS(filepath.Join(checkout, "server", "assets", "dist")))
	if err != nil {
		return tab{}, fmt.Errorf("%w; run `make build` in %s", err, checkout)
	}
	module, err := site.Data(w.module + ".wasm")
	if err != nil {
		return tab{}, fmt.Errorf("the site in %s: %w", checkout, err)
	}
	return b.open(module, w.gogc, w.input)
}

// A sample is what one tab has used and returned for a phase.
type sample struct {
	outcome string  // what the phase computed, which is equal for all builds
	count   float64 // of operations; 0 until the phase has ended
	cpu     float64 // seconds
}

func (s sample) perOperation() float64 { return s.cpu / s.count }

// turnMs is short enough that tabs which take turns meet the same load on the machine.
const turnMs = 150

// turn continues a phase in a tab, unless it has ended.
func (s *sample) turn(t tab, p phase) error {
	if s.count > 0 {
		return nil
	}
	next, cpu, err := timed[struct {
		Outcome string  `json:"outcome"`
		Count   float64 `json:"count"`
	}](t, fmt.Sprintf("turn(%q, %d)", p.script, turnMs))
	if err != nil {
		return fmt.Errorf("phase %q: %w", p.script, err)
	}
	*s = sample{next.Outcome, next.Count, s.cpu + cpu}
	return nil
}

// result gives a sample's CPU time in the phase's unit.
func (p phase) result(s sample) result {
	r := result{name: p.name, value: s.perOperation(), unit: p.unit, goal: p.goal}
	switch p.unit {
	case "s":
	case "ms":
		r.value *= 1000
	default:
		r.value, r.higherIsBetter = 1/r.value, true
	}
	return r
}
