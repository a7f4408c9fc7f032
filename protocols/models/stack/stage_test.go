package stack

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestStageShowsAShopThatOutlivesItsPrimary(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster stack cache=1 queue=1 store=2 seed=1\n"+
		"command c1 look chair\nrun 1s\ncrash s1\nload c1 order chair every=100ms count=2\nrun 2s")
	stagetest.Shows(t, s, "c1", "orders 2", "failed 0", "lost 0")
	stagetest.Shows(t, s, "k1", "Cache 1 stale page", "0[doubt] – – –")
	stagetest.Shows(t, s, "q1", "ch1[committed] ch2[committed]")
	stagetest.Shows(t, s, "s2", "Database replica", "orders 0")
}

func TestACrashedAppServerIsNotBusy(t *testing.T) {
	const overloaded = "cluster stack app=1 app-workers=1 seed=1\nload c1 look every=1ms\nrun 200ms\n"
	stagetest.Shows(t, stagetest.Text(t, &Protocol, overloaded), "a1", "busy 1 of 1")
	stagetest.Shows(t, stagetest.Text(t, &Protocol, overloaded+"crash a1"), "a1", "busy 0 of 1")
}

func TestTheLinkToTheDatabaseFailsOnlyWhenNoStoreResponds(t *testing.T) {
	for crashes, want := range map[string]bool{"crash s1": false, "crash s1\ncrash s2": true} {
		s := stagetest.Text(t, &Protocol, "cluster stack store=2 seed=1\nrun 100ms\n"+crashes)
		if got := slices.ContainsFunc(s.Links, func(l *engine.Link) bool { return l.State == engine.FailingLink }); got != want {
			t.Errorf("%q: a link is failing: %v, want %v", crashes, got, want)
		}
	}
}
