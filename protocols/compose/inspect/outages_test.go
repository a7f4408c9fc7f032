package inspect

import (
	"strings"
	"testing"

	"quorumlab/protocols/compose/internal/machine"
)

func TestAPathShowsTheCrashesThatItsCallMet(t *testing.T) {
	const (
		sql    = "call db insert key=$id value=paid"
		before = " crashes, and is still down when api.1 calls db."
	)
	// The only request starts at 3.2 s, and its call 50 ms later.
	for _, c := range []struct{ name, part, call, faults, want string }{
		{"down already", "postgres", sql, "at 3100ms crash db.n1", "db.n1" + before},
		{"during the call", "postgres", sql, "at 3280ms crash db.n1", "db.n1 crashes during api.1's call."},
		{"after the call", "postgres", sql, "at 5s crash db.n1", ""},
		{"restarted in time", "payments", "call db list order=$id", "at 3010ms crash db.n1\nat 3020ms restart db.n1", ""},
		{"after its caller", "postgres", sql, "at 3260ms crash api.1\nat 3280ms crash db.n1", "api.1 crashes while handling it."},
		{"another part", "postgres\npart other postgres", sql, "at 3100ms crash other.n1", ""},
		{"a replica that is not needed", "cassandra node=3", sql + " consistency=ONE", "at 3010ms crash db.n3", ""},
		{"a replica that is needed", "cassandra node=3", sql + " consistency=ALL", "at 3010ms crash db.n3", "db.n3" + before},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := play(t, "system seed=1 latency=50ms\npart db "+c.part+"\nservice api\n  on order\n    "+c.call+
				"\nvisitors people\n  on order\n    ask api order\nat 3s load people.1 visit order every=200ms count=1\n"+c.faults+"\nrun 20s\n")
			p := r.path(machine.RequestID(1), r.end())
			var got []string
			for _, s := range p.Steps {
				if s.Key && strings.Contains(s.Text, " crashes") {
					got = append(got, s.Text)
				}
			}
			if strings.Join(got, " ") != c.want {
				t.Errorf("the crashes are %q, want %q:\n%s", got, c.want, textOf(p))
			}
		})
	}
}
