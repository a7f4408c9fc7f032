package challenge

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

func TestASliderCoversTheAllowedRangeInDistinctSteps(t *testing.T) {
	start, err := scenario.Parse("cluster raft-small latency=7ms\n", func(string) *engine.Protocol { return &raftsmall.Protocol })
	if err != nil {
		t.Fatal(err)
	}
	rules, err := Parse(&raftsmall.Protocol, "goal leader\nbudget set=3\nwith set latency=5ms..10ms loss=0%..2%\nwith set fsync=3ms\n")
	if err != nil {
		t.Fatal(err)
	}
	all := rules.Settings(start)
	if len(all) != 2 || all[0].Name != "latency" || all[1].Name != "loss" {
		t.Fatalf("got %+v, want one slider for latency and one for loss", all)
	}
	latency, loss := all[0], all[1]
	if latency.Own != "7ms" || latency.Values[latency.At] != "7ms" || latency.Values[0] != "5ms" || latency.Values[len(latency.Values)-1] != "10ms" {
		t.Errorf("got %+v", latency)
	}
	if loss.Own != "0%" || loss.At != 0 || !slices.Contains(loss.Values, "1%") {
		t.Errorf("got %+v", loss)
	}
	for _, s := range all {
		if n := len(s.Values); n < 10 || n > stepsMax+2 || s.Help == "" {
			t.Errorf("%s has %d steps: %s", s.Name, n, strings.Join(s.Values, " "))
		}
		for _, v := range s.Values {
			if err := rules.sets(&raftsmall.Protocol, sim.Set{Name: s.Name, Value: v}); err != nil {
				t.Errorf("%s=%s: %v", s.Name, v, err)
			}
		}
	}
	if wide := steps(0, 10_000, 20, false); len(wide) > stepsMax || !slices.Contains(wide, 15) || !slices.Contains(wide, 3000) || !slices.Contains(wide, 20) {
		t.Errorf("the steps from 0 to 10,000 are %v", wide)
	}
	if shares := steps(0, 1_000_000, 100_000, true); len(shares) != 101 || shares[10] != 100_000 || shares[50] != 500_000 {
		t.Errorf("the steps from 0 to 100%% are %v", shares)
	}
}
