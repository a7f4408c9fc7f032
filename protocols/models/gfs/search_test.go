package gfs

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
)

func TestNoOrderOfEventsViolatesAnInvariant(t *testing.T) {
	c1, c2 := engine.ID('c', 1), engine.ID('c', 2)
	for name, o := range map[string]search.Options{
		"a crash and a timeout": {},
		"two timeouts":          {Faults: &engine.Faults{Timeouts: 2}},
		"two concurrent appends": {Faults: &engine.Faults{Timeouts: 1}, Commands: []engine.Asked{
			{To: c1, Event: Append{"a", 1}}, {To: c2, Event: Append{"b", 1}}}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Logf("%d states", search.Exhaustive(t, &Protocol, o).Distinct)
		})
	}
}

// In cutOff, the primary is partitioned while a client waits for a new one.
const cutOff = `cluster gfs chunkserver=2 client=1 replicas=2 renew=false seed=1
command c1 write a
run until=acknowledged
partition s1 | m1 s2 c1
command c1 write b
run 4s
`

func TestOnlyAPausedPrimaryReliesOnAnExpiredLease(t *testing.T) {
	p := Protocol
	p.Invariants = append(slices.Clone(p.Invariants), engine.Invariant{Name: "one belief", Title: "At most one chunkserver believes it is the primary", Check: atMostOnePrimary})
	script, err := scenario.Parse(cutOff, scenariotest.Only(&p))
	if err != nil {
		t.Fatal(err)
	}
	res, err := scenario.Run(script)
	if err != nil {
		t.Fatal(err)
	}
	from := res.Main().Recording()
	search.Exhaustive(t, &p, search.Options{From: from, Faults: &engine.Faults{Timeouts: 3}})

	s, err := search.New(&p, search.Options{From: from, Faults: &engine.Faults{Timeouts: 3, Pauses: 1}})
	if err != nil {
		t.Fatal(err)
	}
	s.Run(t.Context())
	if v := s.Result().Violation; v == nil || v.Name != "one belief" || !strings.Contains(fmt.Sprint(v.Moves), "s1 pauses") {
		t.Errorf("expected s1 to pause and then rely on its expired lease, got %+v", v)
	}
}

func atMostOnePrimary(g *engine.Global) error {
	var all []string
	for id, s := range engine.Each[*chunkserver](g) {
		if s.isPrimary(0) {
			all = append(all, id.String())
		}
	}
	if len(all) > 1 {
		return engine.Violated("%s each believe they are the primary", strings.Join(all, " and "))
	}
	return nil
}
