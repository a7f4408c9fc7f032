package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"quorumlab/wasm/modules"
)

// moduleBenchmarks measure the CPU time of the built site's modules in Chromium.
func moduleBenchmarks(b *browser) ([]benchmark, error) {
	workloads, err := headlineWorkloads()
	var all []benchmark
	for _, w := range workloads {
		all = append(all, benchmark{w.name, func() ([]result, error) { return b.headline(w) }})
	}
	return append(all, benchmark{"labs", b.labs}), err
}

func (b *browser) headline(w workload) ([]result, error) {
	samples, err := b.calibrated(w)
	var results []result
	for i, s := range samples {
		if p := w.phases[i]; p.name != "" {
			results = append(results, p.result(s.sample),
				result{name: p.name + ": CPU time ÷ calibration", value: s.ratio(), goal: p.ratio, gate: ratioGate})
		}
	}
	return results, err
}

func (b *browser) labs() ([]result, error) {
	w, err := labsWorkload()
	if err != nil {
		return nil, err
	}
	samples, err := b.calibrated(w)
	var short, long, ratio float64
	for i, s := range samples {
		if lab := w.phases[i].name; lab == "abd-register" || lab == "raft-log" {
			long = max(long, s.cpu)
		} else {
			short = max(short, s.cpu)
		}
		ratio += s.ratio()
	}
	return []result{
		{name: "Checks of a lab's reference solution: the slowest, except labs 8 and 10", value: short, unit: "s", goal: 10},
		{name: "The slower of labs 8 and 10", value: long, unit: "s", goal: 30},
		{name: "Checks of all labs: CPU time ÷ calibration", value: ratio, gate: ratioGate},
	}, err
}

// A calibratedSample has the CPU time of the calibration runs between the turns of a phase.
type calibratedSample struct {
	sample
	calibration sample
}

func (s calibratedSample) ratio() float64 { return s.perOperation() / s.calibration.perOperation() }

// calibrated runs a workload in one tab, in turns with the calibration in another. It returns a sample for each phase.
func (b *browser) calibrated(w workload) ([]calibratedSample, error) {
	reference, err := b.openCalibration()
	if err != nil {
		return nil, err
	}
	defer reference.close()
	t, err := w.open(b, ".")
	if err != nil {
		return nil, err
	}
	defer t.close()
	samples := make([]calibratedSample, len(w.phases))
	for i, p := range w.phases {
		for s := &samples[i]; s.count == 0; {
			if err := s.turn(t, p); err != nil {
				return nil, err
			}
			_, cpu, err := timed[float64](reference, "calibrate()")
			if err != nil {
				return nil, fmt.Errorf("calibration: %w", err)
			}
			s.calibration.cpu += cpu
			s.calibration.count++
		}
	}
	return samples, nil
}

// openCalibration starts the calibration module and warms it up. It is built without the shipped modules' flags and
// post-link pass, so that losing one of those shows as a regression.
func (b *browser) openCalibration() (tab, error) {
	file := filepath.Join(b.dir, "calibration.wasm")
	cmd := exec.Command("go", "build", "-trimpath", "-buildvcs=false", "-o", file, "./server/cmd/bench/internal/calibration")
	cmd.Env = modules.Go("build", "").Env
	if out, err := cmd.CombinedOutput(); err != nil {
		return tab{}, fmt.Errorf("building the calibration module: %w\n%s", err, out)
	}
	module, err := os.ReadFile(file)
	if err != nil {
		return tab{}, err
	}
	t, err := b.open(module, "100", nil)
	if err != nil {
		return tab{}, err
	}
	for range 20 {
		if _, _, err := timed[float64](t, "calibrate()"); err != nil {
			t.close()
			return tab{}, fmt.Errorf("calibration: %w", err)
		}
	}
	return t, nil
}
