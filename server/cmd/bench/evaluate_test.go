package main

import (
	"errors"
	"io"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

// measuring returns a benchmark whose one result takes the given values in turn.
func measuring(t *testing.T, r result, values ...float64) benchmark {
	t.Cleanup(func() {
		if len(values) > 0 {
			t.Errorf("the values %v were never measured", values)
		}
	})
	return benchmark{"b", func() ([]result, error) {
		if len(values) == 0 {
			t.Fatal("measured too often")
		}
		r.name, r.value, values = "r", values[0], values[1:]
		return []result{r}, nil
	}}
}

func TestOnlyARegressionOrAMissingMeasurementFails(t *testing.T) {
	cost, rate := result{gate: ratioGate}, result{gate: ratioGate, higherIsBetter: true}
	for _, c := range []struct {
		name     string
		result   result
		baseline float64
		values   []float64 // the second is from measuring again
		want     failure
	}{
		{"a time far above its goal", result{goal: 4}, 1, []float64{40}, ""},
		{"a ratio that misses its goal as recorded", result{goal: 15, gate: scalingGate}, 32, []float64{32}, ""},
		{"an improved cost", cost, 10, []float64{2}, ""},
		{"an improved rate", rate, 10, []float64{50}, ""},
		{"a cost recorded 10% low and measured 10% high", cost, 0.9, []float64{1.1}, ""},
		{"a rate recorded 10% high and measured 10% low", rate, 1.1, []float64{0.9}, ""},
		{"one outlier", cost, 1, []float64{2, 1.1}, ""},
		{"one outlier of a rate", rate, 1, []float64{0.5, 0.9}, ""},
		{"a halved rate", rate, 1, []float64{0.5, 0.5}, regressed},
		{"a regression within the goal", result{goal: 100, gate: ratioGate}, 1, []float64{2, 2}, regressed},
		{"a regression, and then no measurement", cost, 1, []float64{2, 0}, regressed},
		// The direct-branch pass alone takes the checkout minute to 0.61 of its CPU time.
		{"the checkout without direct branches, despite noise", cost, 0.61 * 1.05, []float64{0.9, 0.9}, regressed},
		{"elapsed times on a busy machine", result{gate: noisyGate}, 2, []float64{3}, ""},
		{"a doubled ratio of elapsed times", result{gate: noisyGate}, 2, []float64{4, 4}, regressed},
		{"noise in scaling", result{gate: scalingGate}, 11, []float64{14}, ""},
		{"superlinear scaling", result{gate: scalingGate}, 14, []float64{32, 32}, regressed},
		{"a count 2% higher", result{gate: countGate}, 100, []float64{102}, ""},
		{"a count 4% higher", result{gate: countGate}, 100, []float64{104, 104}, regressed},
		{"two more requests", result{gate: requestGate}, 30, []float64{32}, ""},
		{"three more requests", result{gate: requestGate}, 30, []float64{33, 33}, regressed},
		{"still no layout shift", result{gate: shiftGate, mayBeZero: true}, 0, []float64{0}, ""},
		{"a new layout shift", result{gate: shiftGate, mayBeZero: true}, 0, []float64{0.01, 0.01}, regressed},
		{"no long task", longestTask("", 0), 0, []float64{0}, ""},
		{"a missing long task metric", longestTask("", 0), 0, []float64{math.NaN()}, notMeasured},
		{"a time of zero", result{goal: 4}, 0, []float64{0}, notMeasured},
		{"a negative time", result{goal: 4}, 0, []float64{-1}, notMeasured},
		{"a missing ratio", cost, 1, []float64{math.NaN()}, notMeasured},
		{"a rate divided by zero", rate, 1, []float64{math.Inf(1)}, notMeasured},
	} {
		t.Run(c.name, func(t *testing.T) {
			all := []benchmark{measuring(t, c.result, c.values...)}
			rows, err := evaluate(all, baselines{"b": {"r": c.baseline}}, false, io.Discard)
			if len(rows) != 1 || rows[0].failure != c.want || (err != nil) != (c.want != "") {
				t.Errorf("got %+v and the error %v, want the failure %q", rows, err, c.want)
			}
		})
	}
}

func TestAGatedResultWithoutABaselineFails(t *testing.T) {
	_, err := evaluate([]benchmark{measuring(t, result{gate: ratioGate}, 1)}, baselines{}, false, io.Discard)
	if err == nil || !strings.Contains(err.Error(), "-record") {
		t.Errorf("got %v, want advice to use -record", err)
	}
}

func TestABrokenBenchmarkFailsAndTheOthersStillRun(t *testing.T) {
	rows, err := evaluate([]benchmark{
		{"crashes", func() ([]result, error) { return nil, errors.New("exit status 2") }},
		{"silent", func() ([]result, error) { return nil, nil }},
		measuring(t, result{}, 1),
	}, baselines{}, false, io.Discard)
	if want := "crashes: exit status 2\nsilent: no results"; err == nil || err.Error() != want || len(rows) != 1 {
		t.Errorf("got %d rows and the error %v, want 1 row and %q", len(rows), err, want)
	}
}

func TestABenchmarkThatFailsPartWayShowsWhatItMeasuredAndRecordsNothing(t *testing.T) {
	recorded := baselines{"b": {"first": 1}}
	rows, err := evaluate([]benchmark{{"b", func() ([]result, error) {
		return []result{{name: "first", value: 1.1, gate: ratioGate}, {name: "second", value: math.NaN()}}, errors.New("timed out")
	}}}, recorded, true, io.Discard)
	if err == nil || err.Error() != "b: timed out" || len(rows) != 1 || rows[0].name != "first" || recorded["b"]["first"] != 1 {
		t.Errorf("got the rows %+v, the error %v and the baselines %v", rows, err, recorded)
	}
}

func TestRecordingReplacesOnlyTheBaselinesOfCompleteBenchmarks(t *testing.T) {
	giving := func(name string, results ...result) benchmark {
		return benchmark{name, func() ([]result, error) { return results, nil }}
	}
	recorded := baselines{"slower": {"ratio": 1, "gone": 1}, "broken": {"ratio": 1}, "not run": {"ratio": 1}}
	_, err := evaluate([]benchmark{
		giving("slower", result{name: "ratio", value: 3.14159, gate: ratioGate}, result{name: "time", value: 2}),
		giving("new", result{name: "states", value: 2820658, gate: countGate}),
		giving("broken", result{name: "ratio", value: 0.5, gate: ratioGate}, result{name: "time", value: math.NaN()}),
	}, recorded, true, io.Discard)
	if want := `broken: "time" was not measured (got NaN)`; err == nil || err.Error() != want {
		t.Errorf("got the error %v, want %q", err, want)
	}
	file := filepath.Join(t.TempDir(), "baselines.json")
	if err := recorded.save(file); err != nil {
		t.Fatal(err)
	}
	want := baselines{"slower": {"ratio": 3.142}, "new": {"states": 2820658}, "broken": {"ratio": 1}, "not run": {"ratio": 1}}
	if got, err := loadBaselines(file); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
}

func TestDamagedBaselinesAreRefusedByName(t *testing.T) {
	file := filepath.Join(t.TempDir(), "baselines.json")
	for _, text := range []string{"", "null", "<<<<<<< HEAD\n{}", `{"b": {"r": "1"}}`} {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := loadBaselines(file); err == nil || !strings.Contains(err.Error(), file) {
			t.Errorf("%q: got %v, want an error that names the file", text, err)
		}
	}
	if _, err := loadBaselines(filepath.Base(baselinesFile)); err != nil {
		t.Error(err)
	}
}

func TestTheReportShowsEachResultBesideItsGoal(t *testing.T) {
	recorded := map[string]float64{"Rate": 7700}
	var out strings.Builder
	printReport(&out, []row{
		check(result{name: "Time", value: 7.012, unit: "s", goal: 4}, recorded),
		check(result{name: "Rate", value: 5100.4, goal: 5000, higherIsBetter: true, gate: ratioGate}, recorded),
		check(result{name: "Busy", value: math.NaN(), unit: "%", goal: 20}, recorded),
	})
	const want = `
| Measurement | Result     | Goal           | Baseline | Status             |
| ---         | ---        | ---            | ---      | ---                |
| Time        | **7.01 s** | 4 s            |          | goal missed        |
| Rate        | 5,100      | At least 5,000 | 7,700    | FAIL: regressed    |
| Busy        | NaN%       | 20%            |          | FAIL: not measured |
`
	if out.String() != want {
		t.Errorf("got%s\nwant%s", &out, want)
	}
}
