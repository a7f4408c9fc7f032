package espresso

import (
	"strings"
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestTheLayoutCannotBeChangedDuringARun(t *testing.T) {
	runtest.Refuses(t, &Protocol, "cluster espresso\nset partitions=5", "documents are not moved")
	runtest.Refuses(t, &Protocol, "cluster espresso\nadd storage", "not modeled")
}

func TestAuditCountsAnomalies(t *testing.T) {
	const written = "cluster espresso nodes=2 partitions=1 commit=local seed=1\ncommand c1 put key=k value=a\nrun 1s\n"
	for name, c := range map[string]struct{ lines, lost, stale string }{
		"retried":            {"cut o1 c1\ncommand c1 put key=k value=b\nrun 1s\nheal\ncommand c1 get key=k", "0", "0"},
		"all nodes down":     {"crash n1\ncrash n2\ncrash r1", "0", "0"},
		"failover":           {"crash n1\ncommand c1 get key=k", "0", "0"},
		"only on the master": {"cut n1 r1\ncommand c1 put key=k value=b\nrun 1s\ncommand c1 get key=k from=slave", "0", "1"},
		"master crashes":     {"cut n1 r1\ncommand c1 put key=k value=b\nrun 1s\ncrash n1", "1", "0"},
	} {
		t.Run(name, func(t *testing.T) {
			runtest.Passes(t, &Protocol, written+c.lines+"\nrun 4s\nexpect lost-writes = "+c.lost+"\nexpect violations kept = "+c.lost+
				"\nexpect duplicate-writes = 0\nexpect stale-reads = "+c.stale)
		})
	}
}

func TestANodeThatLostItsDiskBeginsANewSession(t *testing.T) {
	output := runtest.Passes(t, &Protocol, "cluster espresso seed=1\ncrash n1\nrestart n1\nrun 1s\nlose n1\nrestart n1\nrun 100ms").Output()
	if got := strings.Count(output, "registers a new session for n1"); got != 2 {
		t.Errorf("Helix saw %d new sessions, want 2\n%s", got, output)
	}
}
