package s3

import (
	"strings"
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestARestartedIndexIgnoresInventoriesFromBeforeItsCrash(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster s3 disk=3 data=2 parity=1 missing=0 slow=1s latency=5ms
hold kind=Inventory
command i1 scrub
run 20ms
crash i1
restart i1
command c1 put key=k body=v
run 200ms
command i1 scrub
release
run 1ms
expect repairing = 0`)
}

// The index waits for d3, and k is committed after the other disks have responded.
func TestAScrubDoesNotReportNewerObjectsAsMissing(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster s3 disk=3 data=2 parity=1 slow=1s latency=5ms
cut d3 i1
command i1 scrub
run 20ms
command c1 put key=k body=v
run 2s
expect repairing = 0`)
}

// The first attempt reaches f1 only after f2 has encoded the second and the coding parameters have changed.
func TestEveryAttemptOfAPutUsesTheSameCoding(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster s3 latency=5ms
hold to=f1
hold kind=Commit
command c1 put key=k body=abcdefghijkl
run 1100ms
set data=3
release
run 5s
command c2 get key=k
run 1s
expect saw c2 k abcdefghijkl
expect stored = 150`)
}

func TestALargeStoreIsCheckedInPagesAndFullyRepaired(t *testing.T) {
	output := runtest.Passes(t, &Protocol, `cluster s3 disk=3 data=2 parity=1 missing=0 repair=1h latency=1ms
load c1,c2 put key=k% body=v every=20ms count=1200
run 30s
lose d1
restart d1
command i1 scrub
run 1s
expect messages kind=Check = 9
lose d2
expect repairing = 0
expect lost = 0`).Output()
	if !strings.Contains(output, "missing and asks") {
		t.Error("nothing was repaired")
	}
}

func TestAuditCountsAnomalies(t *testing.T) {
	const written = "cluster s3 disk=3 data=2 parity=1 missing=0 consistency=eventual cache=1m seed=1\ncommand c1 put key=k body=\"\"\nrun 1s\n"
	for name, c := range map[string]struct{ lines, lost, stale string }{
		"deleted":        {"command c1 get key=k\ncommand c1 delete key=k\ncommand c1 get key=k\ncommand c1 list", "0", "0"},
		"all down":       {"crash i1\ncrash d1\ncrash d2\ncrash d3", "0", "0"},
		"restarted":      {"crash i1\nrestart i1\ncommand c2 get key=k", "0", "0"},
		"one disk lost":  {"lose d1", "0", "0"},
		"two disks lost": {"lose d1\nlose d2", "1", "0"},
		"index lost":     {"lose i1", "1", "0"},
		"cached listing": {"command c2 list\nrun 1s\ncommand c1 put key=l body=v\nrun 1s\ncommand c2 list", "0", "1"},
	} {
		t.Run(name, func(t *testing.T) {
			runtest.Passes(t, &Protocol, written+c.lines+"\nrun 2s\nexpect lost-writes = "+c.lost+"\nexpect stale-reads = "+c.stale)
		})
	}
}
