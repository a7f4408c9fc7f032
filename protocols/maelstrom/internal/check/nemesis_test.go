package check_test

import (
	"slices"
	"testing"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/check"
	"quorumlab/protocols/maelstrom/internal/cluster"
)

func TestOnlyTheFaultThatARunHadCountsAsInjected(t *testing.T) {
	for _, injected := range cluster.Faults() {
		for seed := range uint64(8) { // some partitions are rings
			run := toyBug{workload: "echo", program: serveEcho, nemesis: injected, nodes: 5, rate: 5}.run(t, seed+1)
			for _, wanted := range cluster.Faults() {
				findings := check.Run(run, check.Options{Nemesis: []string{wanted}}).Findings
				missing := slices.ContainsFunc(findings, func(f trace.Finding) bool { return f.Kind == "fault never injected" })
				if missing != (wanted != injected) {
					t.Errorf("seed %d has %s and needs %s, but the findings are %+v", seed+1, injected, wanted, findings)
				}
			}
		}
	}
}
