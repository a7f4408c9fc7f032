package transactions

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestTheStageShowsVersionsAndLocks(t *testing.T) {
	const ms = engine.Millisecond
	s := stagetest.File(t, &Protocol, "scenarios/write-skew-serializable.txt", 790*ms)
	stagetest.Shows(t, s, "n1", "alice t T0 T1 T2", "↳ f[committed] T1", "bob t[committed] T0 T2[doubt]", "↳ f T2[doubt] T2")
	stagetest.Shows(t, s, "@locks", "T1 SIREAD whole table", "T2 row lock bob")
	stagetest.Shows(t, stagetest.File(t, &Protocol, "scenarios/write-skew-2pl.txt", 690*ms), "@locks", "T1 waiting[doubt] alice, for T2", "T2 shared alice")
	stagetest.Shows(t, stagetest.File(t, &Protocol, "scenarios/write-skew-occ.txt", 790*ms), "@locks", "T1 wrote alice", "T2 read on_call", "T2 write bob = f")
}

func TestTheStageShowsSharedLocksAndSavepoints(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/share-lock-deadlock.txt", engine.Second)
	stagetest.Shows(t, s, "@locks", "T1 waiting[doubt] alice, for T2", "T1 share alice", "T2 share alice")
	stagetest.Shows(t, s, "n1", "alice 100[committed] T0 2 locks[doubt] T1 T2")
	stagetest.Shows(t, stagetest.File(t, &Protocol, "scenarios/savepoint.txt", 690*engine.Millisecond), "n1", "↳ 110 T1[undone]")
}

func TestTheGraphNamesItsCycle(t *testing.T) {
	for _, c := range []struct {
		scenario     string
		at           engine.Duration
		caption      string
		edges, cycle int
	}{
		{"write-skew", 790 * engine.Millisecond, "no anomaly has committed", 2, 0},
		{"write-skew", -1, "write skew (G2-item)", 2, 2},
		{"write-skew-serializable", -1, "T2 aborted: its edges are gone", 0, 0},
		{"read-only-anomaly", -1, "read-only anomaly (G2-item)", 3, 3},
		{"dirty-read", -1, "dirty read (G1a)", 1, 0},
		{"false-positive", -1, "no anomaly has committed", 0, 0},
		{"deadlock", 2 * engine.Second, "deadlock", 2, 2},
	} {
		w := stagetest.Card(t, stagetest.File(t, &Protocol, "scenarios/"+c.scenario+".txt", c.at), "@graph").Widgets[0]
		if w.Text != c.caption || len(w.Edges) != c.edges || len(w.Cycle) != c.cycle {
			t.Errorf("%s at %v: got %q with edges %v and cycle %v", c.scenario, c.at, w.Text, w.Edges, w.Cycle)
		}
	}
}

func TestTheStageShowsCreatedTables(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster transactions latency=10ms isolation=serializable\n"+
		typed("c1", "CREATE TABLE t (a int, b text); INSERT INTO t VALUES (1, 'x'); BEGIN; UPDATE t SET b = 'y'")+typed("c2", "DROP TABLE t"))
	stagetest.Shows(t, s, "n1", "1 1[committed] x[committed] T2 T3[doubt] T4", "↳ 1 y T3[doubt] T3")
	if vertices := stagetest.Card(t, s, "@graph").Widgets[0].Lines; len(vertices) != 2 {
		t.Errorf("the graph has %d transactions, so it includes the setup", len(vertices))
	}
	stagetest.Shows(t, s, "@locks", "T4 waiting[doubt] table t, for T3", "T3 table t, in use", "T3 row lock t/1", "T3 SIREAD all of t")
}
