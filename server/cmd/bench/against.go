package main

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"

	"quorumlab/server/servertest/cluster"
)

// targetRelease is the release against which the goals of comparisons are set.
const targetRelease = "0d2e816"

// moduleComparisons run each workload on this build's module and another checkout's, alternating. They fail if the
// two compute different results, and never because one is slower.
func moduleComparisons(b *browser, other string) ([]benchmark, error) {
	workloads, err := headlineWorkloads()
	var all []benchmark
	for _, w := range workloads {
		all = append(all, benchmark{w.name, func() ([]result, error) { return b.compare(w, other) }})
	}
	return all, err
}

func (b *browser) compare(w workload, other string) (results []result, err error) {
	var tabs [2]tab
	for i, checkout := range []string{other, "."} {
		if tabs[i], err = w.open(b, checkout); err != nil {
			return nil, err
		}
		defer tabs[i].close()
	}
	for _, p := range w.phases {
		var samples [2]sample
		for samples[0].count == 0 || samples[1].count == 0 {
			for i, t := range tabs {
				if err := samples[i].turn(t, p); err != nil {
					return nil, err
				}
			}
		}
		compared, err := comparison(p, samples[0], samples[1])
		if err != nil {
			return nil, err
		}
		results = append(results, compared...)
	}
	return results, nil
}

// comparison returns the results of a phase, or an error if the two builds did not do the same work.
func comparison(p phase, other, this sample) ([]result, error) {
	if other.outcome != this.outcome || other.count != this.count {
		return nil, fmt.Errorf("phase %q cannot be compared: the other build gives %q, and this build %q",
			p.script, other.outcome, this.outcome)
	}
	if p.name == "" {
		return nil, nil
	}
	theirs := p.result(other)
	theirs.name, theirs.goal = p.name+": the other build", 0
	ratio := result{name: p.name + ": CPU time ÷ the other build's", value: this.perOperation() / other.perOperation(),
		goal: p.target}
	return []result{p.result(this), theirs, ratio}, nil
}

// pageComparisons serve the site of another checkout, and let the page benchmarks take turns between it and this one.
func pageComparisons(t *goTests, other string) []benchmark {
	ratio := func(name string, value, target float64) result {
		return result{name: name + " ÷ the other build's", value: value, goal: target}
	}
	return []benchmark{
		{"4g", func() ([]result, error) {
			m, err := t.againstSite(other, "FourG")
			return append(ungated(fourGResults(m)),
				ratio("Home page on 4G: time", m.get("FourG home-live-ratio"), 0.9),
				ratio("Lesson on 4G: time", m.get("FourG lesson-live-ratio"), 0.9)), err
		}},
		{"home-playback", func() ([]result, error) {
			m, err := t.againstSite(other, "HomePlayback")
			return append(ungated(homePlaybackResults(m)),
				ratio("Untouched home page: main thread's time", m.get("HomePlayback main-thread-ratio"), 0.6)), err
		}},
		{"canvas", func() ([]result, error) {
			m, err := t.againstSite(other, "DesignVerdict")
			return []result{verdictResult(m), verdictRatio(m)}, err
		}},
	}
}

// ungated removes the gates, since a comparison does not use the baselines.
func ungated(results []result) []result {
	for i := range results {
		results[i].gate = tolerance{}
	}
	return results
}

// againstSite runs a browser benchmark while the binary of another checkout serves its site on a free local port.
func (t *goTests) againstSite(checkout, benchmark string) (metrics, error) {
	program, err := filepath.Abs(filepath.Join(checkout, "bin", "quorumlab"))
	if err != nil {
		return nil, err
	}
	const ready = "Quorumlab is at "
	cmd := exec.Command(program, "serve", "--addr", "127.0.0.1:0", "--admin-addr", "", "--data", filepath.Join(t.dir, "data"))
	var log strings.Builder
	cmd.Stderr = &log
	server, err := cluster.Start(cmd, ready)
	if err != nil {
		return nil, fmt.Errorf("%w; run `make build` in %s\n%s", err, checkout, &log)
	}
	defer server.Stop()
	url := strings.TrimSpace(strings.TrimPrefix(server.Said, ready))
	return t.run(goRun{pkg: browserTests, benchmarks: []string{benchmark}, args: []string{"-against", url}})
}
