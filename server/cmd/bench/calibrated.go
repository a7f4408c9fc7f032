package main

import (
	"fmt"
	"os/exec"
	"path/filepath"
)

// A calibration is the CPU time, in seconds, of the calibration program on this machine at the time of a measurement.
type calibration float64

// secondsPerUnit converts the units of time that results have.
var secondsPerUnit = map[string]float64{"s": 1, "ms": 0.001}

// restate returns a time or a rate, and its cost in runs of the calibration program. That ratio carries the goal,
// so the machine's speed does not decide it. The cost of a rate is the time of one operation.
func (c calibration) restate(r result, goal float64) []result {
	seconds := r.value * secondsPerUnit[r.unit]
	if r.higherIsBetter {
		seconds = 1 / r.value
	}
	return []result{r, {name: r.name + ": time ÷ calibration", value: seconds / float64(c), goal: goal}}
}

// calibrated takes a measurement between two runs of the native calibration program.
func (t *goTests) calibrated(measure func() (metrics, error)) (metrics, calibration, error) {
	program := filepath.Join(t.dir, "calibration.exe")
	build := exec.Command("go", "build", "-buildvcs=false", "-o", program, "./server/cmd/bench/internal/calibration")
	if _, err := cpuSeconds(build); err != nil {
		return nil, 0, err
	}
	before, err := cpuSeconds(exec.Command(program))
	if err != nil {
		return nil, 0, err
	}
	m, measureErr := measure()
	after, err := cpuSeconds(exec.Command(program))
	if err != nil {
		return nil, 0, err
	}
	return m, calibration((before + after) / 2), measureErr
}

// calibratedInBrowser is inBrowser with a calibration.
func (t *goTests) calibratedInBrowser(benchmarks ...string) (metrics, calibration, error) {
	if _, err := t.compile(browserTests); err != nil { // the calibration must be close in time to the measurement
		return nil, 0, err
	}
	return t.calibrated(func() (metrics, error) { return t.inBrowser(benchmarks...) })
}

// cpuSeconds runs a command, and returns its CPU time with that of the processes that it waited for.
func cpuSeconds(cmd *exec.Cmd) (float64, error) {
	if out, err := cmd.CombinedOutput(); err != nil {
		return 0, fmt.Errorf("%s: %w\n%s", cmd, err, out)
	}
	return (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds(), nil
}
