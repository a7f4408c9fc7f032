package main

import (
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// metrics holds what Go benchmarks reported, under keys such as "Scaling/kafka x-load".
type metrics map[string]float64

// get returns a metric, or NaN if it is missing. NaN survives arithmetic, and fails the result that it ends up in.
func (m metrics) get(key string) float64 {
	if value, ok := m[key]; ok {
		return value
	}
	return math.NaN()
}

var benchmarkName = regexp.MustCompile(`^Benchmark(.+?)(-\d+)?$`) // the suffix is GOMAXPROCS

// parseMetrics reads the output of a test binary. It is an error if one of the named benchmarks reported nothing.
func parseMetrics(output string, names []string) (metrics, error) {
	m, reported := metrics{}, map[string]bool{}
	for line := range strings.Lines(output) {
		words := strings.Fields(line)
		if len(words) < 4 {
			continue
		}
		name := benchmarkName.FindStringSubmatch(words[0])
		for i := 2; name != nil && i+1 < len(words); i += 2 {
			if value, err := strconv.ParseFloat(words[i], 64); err == nil {
				m[name[1]+" "+words[i+1]] = value
				parent, _, _ := strings.Cut(name[1], "/")
				reported[name[1]], reported[parent] = true, true
			}
		}
	}
	for _, name := range names {
		if !reported[name] {
			return m, fmt.Errorf("no results from Benchmark%s, which was skipped or does not exist:\n%s", name, output)
		}
	}
	return m, nil
}

// goTests runs the benchmarks of Go packages. It compiles each test binary once, into dir.
type goTests struct{ dir string }

// A goRun names benchmarks of one package, without the prefix "Benchmark".
type goRun struct {
	pkg        string // from the root of the repository
	benchmarks []string
	env, args  []string
}

// native runs benchmarks with freed memory kept mapped, so that they do not measure the cost of page faults.
func (t *goTests) native(pkg string, benchmarks ...string) (metrics, error) {
	return t.run(goRun{pkg: pkg, benchmarks: benchmarks, env: []string{"GODEBUG=madvdontneed=0"}})
}

const browserTests = "web/tests/browsertest"

// inBrowser runs benchmarks that serve the built site and drive it in Chromium.
func (t *goTests) inBrowser(benchmarks ...string) (metrics, error) {
	return t.run(goRun{pkg: browserTests, benchmarks: benchmarks})
}

// run returns the metrics that were reported, even if one of the benchmarks failed.
func (t *goTests) run(r goRun) (metrics, error) {
	binary, err := t.compile(r.pkg)
	if err != nil {
		return nil, err
	}
	var patterns []string
	for _, name := range r.benchmarks {
		patterns = append(patterns, "^Benchmark"+strings.ReplaceAll(regexp.QuoteMeta(name), "/", "$/^")+"$")
	}
	args := []string{"-test.run=^$", "-test.benchtime=1x", "-test.bench=" + strings.Join(patterns, "|")}
	cmd := exec.Command(binary, append(args, r.args...)...)
	cmd.Dir = r.pkg
	cmd.Env = append(cmd.Environ(), r.env...)
	out, err := cmd.CombinedOutput()
	m, missing := parseMetrics(string(out), r.benchmarks)
	if err != nil {
		return m, fmt.Errorf("%v in %s: %w\n%s", r.benchmarks, r.pkg, err, out)
	}
	return m, missing
}

func (t *goTests) compile(pkg string) (string, error) {
	binary := filepath.Join(t.dir, strings.ReplaceAll(pkg, "/", "-")+".test")
	if _, err := os.Stat(binary); err == nil {
		return binary, nil
	}
	// The package may be in a nested module.
	if out, err := exec.Command("go", "-C", pkg, "test", "-c", "-vet=off", "-o", binary).CombinedOutput(); err != nil {
		return "", fmt.Errorf("compiling the tests of %s: %w\n%s", pkg, err, out)
	}
	return binary, nil
}
