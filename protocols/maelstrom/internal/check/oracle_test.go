package check

import (
	"compress/gzip"
	"encoding/json"
	"maps"
	"os"
	"strings"
	"testing"

	"quorumlab/protocols/internal/trace"
)

// A recordedVerdict is a history with the verdict of Maelstrom's own checkers (cb7f072, with Jepsen 0.3.7, Elle and
// Knossos). Most histories have one corrupted response.
type recordedVerdict struct {
	Name, Workload, Model string
	Valid                 any      `json:"maelstrom_valid"`
	Anomalies             []string `json:"maelstrom_anomalies"`
	Stricter              string   // what a stricter rule finds, if anything
	Ops                   []trace.Op
}

func (v *recordedVerdict) run() *trace.Run { return &trace.Run{Workload: v.Workload, Ops: v.Ops} }

func recordedVerdicts(t *testing.T) (all []recordedVerdict) {
	t.Helper()
	file, err := os.Open("testdata/histories.jsonl.gz")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	text, err := gzip.NewReader(file)
	if err != nil {
		t.Fatal(err)
	}
	decoder := json.NewDecoder(text)
	decoder.UseNumber()
	for decoder.More() {
		var v recordedVerdict
		if err := decoder.Decode(&v); err != nil {
			t.Fatal(err)
		}
		all = append(all, v)
	}
	return all
}

func TestMaelstromsRulesGiveItsVerdicts(t *testing.T) {
	for _, v := range recordedVerdicts(t) {
		findings := Run(v.run(), Options{Model: v.Model, Maelstrom: true}).Findings
		if passed := len(findings) == 0; passed != (v.Valid == true) {
			t.Errorf("%s: Maelstrom's verdict is %v, but its rules find %+v", v.Name, v.Valid, findings)
		}
	}
}

func TestTheSpecificationAddsFailuresOnlyToCorruptedHistories(t *testing.T) {
	added := map[string]int{}
	for _, v := range recordedVerdicts(t) {
		findings := Run(v.run(), Options{Model: v.Model}).Findings
		failures, corrupted := kindsAt(findings, trace.Failure), strings.Contains(v.Name, "-m")
		switch known := v.Valid != true || v.Stricter != ""; {
		case known && len(failures) == 0, !known && !corrupted && len(findings) > 0:
			t.Errorf("%s: Maelstrom's verdict is %v, and a stricter rule finds %q, but the findings are %+v", v.Name, v.Valid, v.Stricter, findings)
		case !known && len(failures) > 0:
			added[failures[0]]++
		}
	}
	if want := map[string]int{"impossible count": 17, "poll skips a message": 2}; !maps.Equal(added, want) {
		t.Errorf("the further failures are %v, want %v", added, want)
	}
}
