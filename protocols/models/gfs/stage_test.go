package gfs

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestStageMarksADuplicateRecord(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/secondary-fails.txt", -1)
	stagetest.Shows(t, s, "s1", "chunk 0 primary a[committed] b[doubt] b[doubt]")
	stagetest.Shows(t, s, "s3", "chunk 0 secondary a[committed] · b[doubt]")
	stagetest.Shows(t, s, "m1", "0[committed] 1 s1 s2 s3 s1")
}

func TestDataBypassesTheMaster(t *testing.T) {
	path := ""
	for _, l := range stagetest.File(t, &Protocol, "scenarios/secondary-fails.txt", -1).Links {
		if l.Kind == engine.BulkLink && l.State == "" {
			path += " " + string(l.From) + "→" + string(l.To)
		}
	}
	if want := " c1→s1 s1→s2 s2→s3"; path != want {
		t.Errorf("the data path is%s; expected%s", path, want)
	}
}
