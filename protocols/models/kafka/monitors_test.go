package kafka

import (
	"testing"

	"quorumlab/protocols/engine"
)

func TestMonitorsDetectSkippedAndOutOfOrderRecords(t *testing.T) {
	type facts = []any
	for _, c := range []struct {
		name            string
		facts           facts
		late, committed bool // which monitor reports a violation at the last fact
	}{
		{"all in order", facts{Worked{0, 0}, Worked{0, 1}, Committed{0, 2}}, false, false},
		{"processed twice", facts{Worked{0, 0}, Worked{0, 1}, Worked{0, 0}, Committed{0, 2}}, false, false},
		{"another partition", facts{Worked{1, 0}, Worked{0, 0}, Committed{1, 1}}, false, false},
		{"out of order", facts{Worked{0, 1}, Worked{0, 0}}, true, false},
		{"committed but not processed", facts{Worked{0, 0}, Committed{0, 2}}, false, true},
		{"one skipped", facts{Worked{0, 0}, Worked{0, 2}, Committed{0, 3}}, false, true},
		{"started at a later offset", facts{Began{0, 5}, Worked{0, 5}, Committed{0, 6}}, false, false},
	} {
		for i, m := range monitors() {
			o, want := m.New(), []bool{c.late, c.committed}[i]
			for k, f := range c.facts {
				if err := o.Observe(engine.ID('g', 1), f); (err != nil) != (want && k == len(c.facts)-1) {
					t.Errorf("%s: %s returned %v for fact %d", c.name, m.Name, err, k+1)
				}
			}
		}
	}
}
