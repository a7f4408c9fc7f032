package main

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// maelstrom measures twenty seeds of challenge 3c on the example node, between two runs of the native calibration program.
func (t *goTests) maelstrom() ([]result, error) {
	module, calibration := filepath.Join(t.dir, "node.wasm"), filepath.Join(t.dir, "calibration.exe")
	challenge := func(seeds string) *exec.Cmd {
		flags := strings.Fields("test -w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition --seeds " + seeds)
		return exec.Command("bin/quorumlab", append(flags, "--out", filepath.Join(t.dir, "3c.txt"), "--bin", module, "broadcast")...)
	}
	buildModule := exec.Command("go", "build", "-buildvcs=false", "-o", module, "./protocols/maelstrom/example")
	buildModule.Env = append(buildModule.Environ(), "GOOS=wasip1", "GOARCH=wasm")
	buildCalibration := exec.Command("go", "build", "-buildvcs=false", "-o", calibration, "./server/cmd/bench/internal/calibration")
	fillCache := challenge("1")
	if _, err := cpuTimes(buildModule, buildCalibration, fillCache); err != nil {
		return nil, err
	}
	cpu, err := cpuTimes(exec.Command(calibration), challenge("20"), exec.Command(calibration))
	if err != nil {
		return nil, err
	}
	const name = "`quorumlab test`: twenty seeds of challenge 3c"
	return []result{
		{name: name, value: cpu[1].Seconds(), unit: "CPU s"},
		{name: name + ": CPU time ÷ calibration", value: 2 * cpu[1].Seconds() / (cpu[0] + cpu[2]).Seconds(), goal: 3.67, gate: ratioGate},
	}, nil
}

// cpuTimes runs commands in order, and returns the CPU time of each, with that of the processes that it waited for.
func cpuTimes(commands ...*exec.Cmd) (times []time.Duration, err error) {
	for _, cmd := range commands {
		if out, err := cmd.CombinedOutput(); err != nil {
			return nil, fmt.Errorf("%s: %w\n%s", cmd, err, out)
		}
		times = append(times, cmd.ProcessState.UserTime()+cmd.ProcessState.SystemTime())
	}
	return times, nil
}
