package bigtable

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

func TestTrimmingCommonCellsKeepsEveryCompactionVerdict(t *testing.T) {
	// Each of three rows is absent or has one of two values.
	scans := [][]sstable.Cell{nil}
	for _, row := range []string{"a", "b", "c"} {
		for _, s := range scans {
			for _, value := range []string{"1", "2"} {
				scans = append(scans, append(s[:len(s):len(s)], sstable.Cell{Row: row, Column: "x", Value: value}))
			}
		}
	}
	verdict := func(before, after []sstable.Cell) string {
		if err := new(compactionCheck).Observe(engine.ID('s', 1), Compacted{lastTablet, before, after}); err != nil {
			return err.Error()
		}
		return "ok"
	}
	for _, before := range scans {
		for _, after := range scans {
			if got, want := verdict(trimCommon(before, after)), verdict(before, after); got != want {
				t.Errorf("%v to %v: got %q, expected %q", before, after, got, want)
			}
		}
	}
}
