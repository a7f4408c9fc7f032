package main

import (
	"os/exec"
	"path/filepath"
	"strings"
)

// maelstrom measures twenty seeds of challenge 3c on the example node.
func (t *goTests) maelstrom() ([]result, error) {
	module := filepath.Join(t.dir, "node.wasm")
	challenge := func(seeds string) *exec.Cmd {
		flags := strings.Fields("test -w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition --seeds " + seeds)
		return exec.Command("bin/quorumlab", append(flags, "--out", filepath.Join(t.dir, "3c.txt"), "--bin", module, "broadcast")...)
	}
	buildModule := exec.Command("go", "build", "-buildvcs=false", "-o", module, "./protocols/maelstrom/example")
	buildModule.Env = append(buildModule.Environ(), "GOOS=wasip1", "GOARCH=wasm")
	fillCache := challenge("1")
	for _, cmd := range []*exec.Cmd{buildModule, fillCache} {
		if _, err := cpuSeconds(cmd); err != nil {
			return nil, err
		}
	}
	m, c, err := t.calibrated(func() (metrics, error) {
		cpu, err := cpuSeconds(challenge("20"))
		return metrics{"cpu": cpu}, err
	})
	if err != nil {
		return nil, err
	}
	const name = "`quorumlab test`: twenty seeds of challenge 3c"
	return []result{
		{name: name, value: m.get("cpu"), unit: "CPU s"},
		{name: name + ": CPU time ÷ calibration", value: m.get("cpu") / float64(c), goal: 3.67, gate: ratioGate},
	}, nil
}
