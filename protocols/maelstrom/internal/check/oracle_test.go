package check

import (
	"compress/gzip"
	"encoding/json"
	"os"
	"testing"

	"quorumlab/protocols/maelstrom/internal/trace"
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

func TestVerdictsAgreeWithMaelstromExceptSevenStricterBroadcasts(t *testing.T) {
	stricter := 0
	for _, v := range recordedVerdicts(t) {
		wantFailure := v.Valid != true
		if v.Workload == "broadcast" && v.Valid == true && v.Stricter != "" {
			wantFailure = true
			stricter++
		}
		findings := Run(v.run(), Options{Model: v.Model}).Findings
		if failed := len(findings) > 0 && findings[0].Severity == trace.Failure; failed != wantFailure {
			t.Errorf("%s: Maelstrom's verdict is %v, but the findings are %+v", v.Name, v.Valid, findings)
		}
	}
	if stricter != 7 {
		t.Errorf("%d verdicts are stricter than Maelstrom's, want 7", stricter)
	}
}
