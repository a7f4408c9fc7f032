package check

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/internal/trace"
)

// kindsAt returns the kinds of the findings with a severity, sorted.
func kindsAt(findings []trace.Finding, severity trace.Severity) []string {
	var kinds []string
	for _, f := range findings {
		if f.Severity == severity {
			kinds = append(kinds, f.Kind)
		}
	}
	slices.Sort(kinds)
	return kinds
}

func TestAnomaliesAgreeWithMaelstrom(t *testing.T) {
	kindOf := map[string]string{
		"duplicate": "one message at two offsets", "inconsistent-offsets": "two messages at one offset",
		"poll-skip": "poll skips a message", "int-poll-skip": "poll skips a message",
		"G1a": "aborted read (G1a)", "G1b": "intermediate read (G1b)",
	}
	compared := 0
	for _, v := range recordedVerdicts(t) {
		if !slices.Contains([]string{"lin-kv", "kafka", "txn-rw-register"}, v.Workload) {
			continue
		}
		compared++
		var want []string
		for _, anomaly := range v.Anomalies {
			// Jepsen also reports the skips that follow from a message with two offsets.
			if consequence := strings.HasSuffix(anomaly, "skip") && slices.Contains(v.Anomalies, "duplicate"); !consequence {
				want = append(want, kindOf[anomaly])
			}
		}
		if v.Workload == "lin-kv" && v.Valid != true {
			want = []string{"not linearizable"}
		}
		slices.Sort(want)
		findings := Run(v.run(), Options{Model: v.Model, Maelstrom: true}).Findings
		if got := kindsAt(findings, trace.Failure); !slices.Equal(got, slices.Compact(want)) {
			t.Errorf("%s: found %q, but Maelstrom's verdict is %v, with %q", v.Name, got, v.Valid, v.Anomalies)
		}
		if unchecked := kindsAt(findings, trace.NotChecked); len(unchecked) > 0 {
			t.Errorf("%s: not checked: %q", v.Name, unchecked)
		}
	}
	if compared != 132 {
		t.Errorf("compared %d histories, want 132", compared)
	}
}
