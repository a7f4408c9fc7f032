package main

import (
	"math"
	"reflect"
	"strings"
	"testing"
)

const testOutput = `goos: linux
cpu: Xeon @ 2.60GHz 2 cores
BenchmarkRatio-2                 	       1	 1200 ns/op	  0.56 kernel/bare
BenchmarkScaling/twophase-spec-16	       1	 9.5 x-load
BenchmarkOnOneCore               	       1	 3 s
--- SKIP: BenchmarkSkipped
BenchmarkSilent-2                	       1
PASS
`

func TestMetricsAreKeyedByBenchmarkAndUnit(t *testing.T) {
	got, err := parseMetrics(testOutput, []string{"Ratio", "Scaling", "Scaling/twophase-spec", "OnOneCore"})
	want := metrics{"Ratio ns/op": 1200, "Ratio kernel/bare": 0.56, "Scaling/twophase-spec x-load": 9.5, "OnOneCore s": 3}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
	if value := got.get("Ratio renamed"); !math.IsNaN(value) {
		t.Errorf("a metric that was not reported is %v, want NaN", value)
	}
}

func TestABenchmarkThatReportsNothingIsAnError(t *testing.T) {
	for _, name := range []string{"Skipped", "Silent", "Absent", "Scaling/kafka"} {
		_, err := parseMetrics(testOutput, []string{"Ratio", name})
		if err == nil || !strings.HasPrefix(err.Error(), "no results from Benchmark"+name) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
