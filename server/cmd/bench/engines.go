package main

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
)

// engineBenchmarks need no browser.
func engineBenchmarks(t *goTests) []benchmark {
	return []benchmark{{"kernel", t.kernel}, {"native-search", t.search}, {"native-python", t.python}, {"native-seeds", t.seeds},
		{"simtest", t.simtest}, {"maelstrom", t.maelstrom}, {"gotest", t.courseTests}}
}

// kernel compares the simulator with a bare loop over etcd/raft.
func (t *goTests) kernel() ([]result, error) {
	m, err := t.native("protocols/raft", "Ratio", "TwoPhaseRatio")
	return []result{
		{name: "Bare etcd/raft library, 5 nodes", value: m.get("Ratio bare-msg/s"), unit: "messages/s"},
		{name: "Simulator throughput with full trace and hash ÷ bare library", value: m.get("Ratio kernel/bare"),
			higherIsBetter: true, gate: noisyGate},
		{name: "Two-phase commit events/s ÷ bare library messages/s", value: m.get("TwoPhaseRatio twophase/bare"),
			goal: 0.7, higherIsBetter: true, gate: noisyGate},
	}, err
}

func (t *goTests) search() ([]result, error) {
	spec, err := t.native("protocols/search", "Ratio", "Stop")
	if err != nil {
		return nil, err
	}
	raft, err := t.native("protocols/all", "RaftExhausted")
	return []result{
		{name: "Exhaustive search of etcd/raft, 3 servers and 5 timeouts", value: raft.get("RaftExhausted s"), unit: "s"},
		{name: "States of that search", value: raft.get("RaftExhausted states"), gate: countGate},
		{name: "Search of `twophase-spec`, 8 resource managers, 1 worker", value: spec.get("Ratio states/s"), unit: "states/s"},
		{name: "That search ÷ a hand-optimized search", value: spec.get("Ratio search/packed"),
			goal: 0.28, higherIsBetter: true, gate: noisyGate},
		{name: "That search with 2 workers ÷ 1 worker", value: spec.get("Ratio two/one"),
			goal: 1.3, higherIsBetter: true}, // not gated, because it needs two idle cores
		{name: "Memory for that search", value: spec.get("Ratio B/state"), unit: "bytes/state", goal: 60, gate: memoryGate},
		{name: "Cancel a native search", value: spec.get("Stop stop-ms"), unit: "ms", goal: 100},
	}, err
}

func (t *goTests) python() ([]result, error) {
	var ratios []float64
	for range 3 {
		m, err := t.native("protocols/script", "MutexSearch/go", "MutexSearch/python")
		if err != nil {
			return nil, err
		}
		ratios = append(ratios, m.get("MutexSearch/python ns/op")/m.get("MutexSearch/go ns/op"))
	}
	class, err := t.native("server/internal/program", "Grade100Submissions")
	return []result{
		{name: "Exhaustive search of the mutex: time in Python ÷ in Go", value: median(ratios, func(r float64) float64 { return r }),
			goal: 2.5, gate: noisyGate},
		{name: "`quorumlab grade` on 100 submissions of lab 2", value: class.get("Grade100Submissions ns/op") / 1e9,
			unit: "s", goal: 300},
	}, err
}

func (t *goTests) seeds() ([]result, error) {
	env := []string{"GODEBUG=madvdontneed=0", "GOGC=400"} // the command line sets GOGC for many runs
	m, err := t.run(goRun{pkg: "wasm/internal/trials", benchmarks: []string{"TwoHundredSeeds"}, env: env})
	return []result{
		{name: "200 seeds of 10 s at 500 requests/s, natively", value: m.get("TwoHundredSeeds 200-seeds-s"), unit: "s"},
	}, err
}

// simtest measures real code under faults, with a process for each seed.
func (t *goTests) simtest() ([]result, error) {
	suite := goRun{pkg: "protocols/simtest/examples/internal/suite", benchmarks: []string{"Raft", "ExactRaft", "HTTP", "ExactHTTP"}}
	m, c, err := t.calibrated(func() (metrics, error) { return t.run(suite) })
	speed := func(name, benchmark string) result {
		return result{name: "`simtest`: " + name, value: m.get(benchmark + " sim-s/cpu-s"), unit: "simulated s/CPU s",
			higherIsBetter: true}
	}
	return slices.Concat(
		c.restate(speed("a store on hashicorp/raft", "Raft"), 0.0043),
		c.restate(speed("that store in exact mode", "ExactRaft"), 0.066),
		[]result{speed("an HTTP saga", "HTTP"), speed("that saga in exact mode", "ExactHTTP")},
	), err
}

// courseTests compares `quorumlab gotest` with the same tests in real time.
func (t *goTests) courseTests() ([]result, error) {
	m, err := t.run(goRun{pkg: "protocols/gotest", benchmarks: []string{"AgainstRealTime"}})
	return []result{
		{name: "`quorumlab gotest`: the fixture's Raft suite", value: m.get("AgainstRealTime cpu-s/suite"), unit: "CPU s"},
		{name: "`quorumlab gotest`: runs per CPU second ÷ in real time", value: m.get("AgainstRealTime x-cpu"),
			goal: 2, higherIsBetter: true, gate: noisyGate},
		{name: "`quorumlab gotest`: a suite's elapsed time in real time ÷ here", value: m.get("AgainstRealTime x-elapsed"),
			goal: 20, higherIsBetter: true}, // not gated, because it depends on the idle cores
	}, err
}

// scalingBenchmarks has one benchmark for each engine, so that only an engine that seems to have regressed is run again.
func scalingBenchmarks(t *goTests) ([]benchmark, error) {
	const loads = "protocols/all/testdata/loads/*.txt"
	files, err := filepath.Glob(loads)
	if len(files) == 0 {
		return nil, errors.Join(fmt.Errorf("no file matches %s", loads), err)
	}
	var all []benchmark
	for _, file := range files {
		engine := strings.TrimSuffix(filepath.Base(file), ".txt")
		all = append(all, benchmark{"scaling/" + engine, func() ([]result, error) {
			m, err := t.run(goRun{pkg: "protocols/all", benchmarks: []string{"Scaling/" + engine}})
			var results []result
			for _, of := range []string{"duration", "load"} {
				results = append(results, result{name: engine + ": CPU time at 10× the " + of,
					value: m.get("Scaling/" + engine + " x-" + of), unit: "×", goal: 15, gate: scalingGate})
			}
			return results, err
		}})
	}
	return all, nil
}
