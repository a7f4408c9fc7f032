//go:build linux || darwin

package gotest_test

import (
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"
	"testing"
	"time"

	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/protocols/gotest"
	"quorumlab/protocols/outcome"
)

// A cost is the time that some runs took, without their build.
type cost struct{ cpu, elapsed time.Duration }

// BenchmarkAgainstRealTime runs the fixture's Raft suite equally often in virtual time and in real time.
func BenchmarkAgainstRealTime(b *testing.B) {
	const dir, suites = "testdata/course/src/raft", 10
	testinput.Files(b, "testdata/course")
	for b.Loop() {
		virtual, tests := costInVirtualTime(b, dir, suites)
		actual := costInRealTime(b, dir, suites, tests)
		b.ReportMetric(virtual.cpu.Seconds()/suites, "cpu-s/suite")
		b.ReportMetric(actual.cpu.Seconds()/virtual.cpu.Seconds(), "x-cpu")
		b.ReportMetric(actual.elapsed.Seconds()/virtual.elapsed.Seconds(), "x-elapsed")
	}
}

// costInVirtualTime includes this process's CPU time, which checks the runs.
func costInVirtualTime(b *testing.B, dir string, suites int) (cost, []gotest.TestResult) {
	var start time.Time
	var ownBefore time.Duration
	reports := 0
	r, err := gotest.Test(b.Context(), gotest.Options{Dir: dir, Seed: 1, Seeds: suites, Progress: func(string) {
		if reports++; reports == 2 { // the first is for the build, and the second for the first run
			start, ownBefore = time.Now(), ownCPU(b)
		}
	}})
	if err != nil || r.Outcome != outcome.Passed {
		b.Fatalf("got %+v, %v", r, err)
	}
	return cost{time.Duration(r.CPUSeconds*float64(time.Second)) + ownCPU(b) - ownBefore, time.Since(start)}, r.Tests
}

func ownCPU(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Error(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// costInRealTime starts all runs at once, as students' scripts do. It adds up their elapsed times, since go test runs a suite's tests
// one after another.
func costInRealTime(b *testing.B, dir string, suites int, tests []gotest.TestResult) (total cost) {
	binary := filepath.Join(b.TempDir(), "test")
	if out, err := exec.CommandContext(b.Context(), "go", "-C", dir, "test", "-c", "-vet=off", "-o", binary).CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, out)
	}
	var mu sync.Mutex
	var runs sync.WaitGroup
	for i := range suites * len(tests) {
		runs.Go(func() {
			cmd := exec.CommandContext(b.Context(), binary, "-test.timeout=5m", "-test.run=^"+tests[i%len(tests)].Name+"$")
			start := time.Now()
			if out, err := cmd.CombinedOutput(); err != nil {
				b.Errorf("in real time: %v\n%s", err, out)
				return
			}
			mu.Lock()
			defer mu.Unlock()
			total.cpu += cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
			total.elapsed += time.Since(start)
		})
	}
	runs.Wait()
	return total
}
