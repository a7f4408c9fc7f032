package main

import (
	"reflect"
	"strings"
	"testing"
)

func TestAComparisonDividesThisBuildsCPUTimeByTheOthers(t *testing.T) {
	other, this := sample{"hash 1", 8, 2}, sample{"hash 1", 8, 1}
	for unit, want := range map[string][]float64{"s": {0.125, 0.25, 0.5}, "ms": {125, 250, 0.5}, "events/s": {8, 4, 0.5}} {
		results, err := comparison(phase{name: "Work", unit: unit}, other, this)
		var got []float64
		for _, r := range results {
			got = append(got, r.value)
		}
		if err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("in %s: got %v, %v; want %v", unit, got, err, want)
		}
	}
}

func TestAComparisonThatMissesItsTargetIsMarkedAndPasses(t *testing.T) {
	results, err := comparison(phase{name: "Work", unit: "s", target: 0.55}, sample{"hash 1", 1, 2}, sample{"hash 1", 1, 3})
	if err != nil {
		t.Fatal(err)
	}
	if ratio := check(results[2], nil); ratio.goal != 0.55 || !ratio.missesGoal() || ratio.err() != nil {
		t.Errorf("got %+v", ratio)
	}
}

func TestBuildsThatDoDifferentWorkAreNotCompared(t *testing.T) {
	for _, this := range []sample{{"hash 2", 8, 1}, {"hash 1", 4, 1}} {
		if results, err := comparison(phase{script: "open"}, sample{"hash 1", 8, 2}, this); err == nil {
			t.Errorf("%+v: got %+v, want an error", this, results)
		}
	}
}

func TestAnUnbuiltCheckoutIsNamedInTheError(t *testing.T) {
	checkout := t.TempDir()
	_, moduleErr := workload{module: "raft"}.open(&browser{}, checkout)
	_, siteErr := (&goTests{dir: t.TempDir()}).againstSite(checkout, "FourG")
	for _, err := range []error{moduleErr, siteErr} {
		if err == nil || !strings.Contains(err.Error(), "run `make build` in "+checkout) {
			t.Errorf("got %v", err)
		}
	}
}
