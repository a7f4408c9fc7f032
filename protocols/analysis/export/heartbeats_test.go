package export_test

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/analysis/export"
)

func withoutHeartbeats(t *testing.T, s sample) string {
	t.Helper()
	s.options.NoHeartbeats = true
	text, _ := s.export(t, export.Mermaid)
	return text
}

func TestOmittingHeartbeatsRemovesOnlyArrowsBetweenNodes(t *testing.T) {
	kept := func(text string) (lines []string) {
		for line := range strings.Lines(text) {
			if _, note, ok := strings.Cut(line, "Note over "); ok && !strings.Contains(note, "Heartbeats and polling") {
				_, note, _ = strings.Cut(note, ": ") // a note over all depends on the participants
				lines = append(lines, note)
			} else if strings.Contains(line, "user") && !ok {
				lines = append(lines, line)
			}
		}
		return lines
	}
	eachSample(t, func(t *testing.T, s sample) {
		whole, summary := s.export(t, export.Mermaid)
		if summary.Limit == "" && !strings.Contains(whole, "More messages") && !slices.Equal(kept(whole), kept(withoutHeartbeats(t, s))) {
			t.Error("a note, command or result is missing")
		}
	})
}

func TestAnIdleClusterHasNoArrowsWithoutHeartbeats(t *testing.T) {
	for _, cluster := range []string{"raft", "raft-small", "kafka", "cassandra", "swim", "zookeeper", "etcd"} {
		s := sampleOf(t, "cluster "+cluster+" latency=10ms\nrun 40s\n", 1_000_000)
		s.options.From = 20_000_000
		if text := withoutHeartbeats(t, s); strings.Contains(text, "->>") || !strings.Contains(text, "Heartbeats and polling are left out") {
			t.Errorf("%s:\n%.600s", cluster, text)
		}
	}
}

func TestAFetchThatCarriesARecordIsNotPolling(t *testing.T) {
	text := withoutHeartbeats(t, sampleOf(t, "cluster kafka latency=10ms\nat 5s command c1 send m1\nrun 10s\n", 10_000))
	for _, arrow := range []string{"c1->>n1: Produce", "n1->>n2: FetchResponse", "n2->>n1: Fetch", "n1-->>c1: ProduceResponse"} {
		if !strings.Contains(text, arrow) {
			t.Errorf("no %s in\n%s", arrow, text)
		}
	}
}
