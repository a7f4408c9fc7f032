package scenario_test

import (
	"strings"
	"testing"

	"quorumlab/protocols/models/mutex"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/sim"
)

// A user chooses a protocol's name, so no word that the language has or gains may be refused there.
func TestAProtocolMayHaveTheNameOfAnyKeyword(t *testing.T) {
	keywords := []string{scenario.System, scenario.Scripted, "cluster", "branch", "run", "expect", "at", "chapter", "part", "service", "class"}
	for _, name := range append(keywords, sim.Verbs()...) {
		p := mutex.Protocol
		p.Name = name
		text := "cluster " + name + " nodes=3\ncommand n1 acquire\nrun 1s\n"
		s, err := scenario.Parse(text, scenariotest.Only(&p))
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if _, err := s.Below([]string{"crash n1"}); err != nil || s.Cluster.Protocol != &p || s.String() != text {
			t.Errorf("%s: printed as %q; adding a line: %v", name, s, err)
		}
	}
}

func TestASystemIsNotMistakenForAProtocolNamedSystem(t *testing.T) {
	p := mutex.Protocol
	p.Name = scenario.System
	if _, err := scenario.Parse("system seed=1\n", scenariotest.Only(&p)); err == nil || !strings.Contains(err.Error(), "rename it") {
		t.Errorf("got %v", err)
	}
}
