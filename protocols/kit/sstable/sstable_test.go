package sstable

import (
	"maps"
	"slices"
	"strconv"
	"testing"

	"pgregory.net/rapid"
)

func none(Cell) bool        { return false }
func deletions(c Cell) bool { return c.Deleted }

func TestAStoreBehavesLikeAMapUnderAnyCompaction(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var s Store
		filters := Filters{Bits: rapid.IntRange(0, 10).Draw(t, "bits"), Hashes: 3}
		model := make(map[string]string) // keyed by row and column
		for stamp := range int64(rapid.IntRange(1, 60).Draw(t, "steps")) {
			row, column := rapid.SampledFrom([]string{"a", "b", "bb", "c"}).Draw(t, "row"), rapid.SampledFrom([]string{"x", "y"}).Draw(t, "column")
			switch rapid.IntRange(0, 5).Draw(t, "step") {
			case 0:
				s.Compact(0, filters, none)
			case 1:
				s.Compact(rapid.IntRange(0, len(s.Tables)).Draw(t, "tables"), filters, none)
			case 2:
				s.Compact(len(s.Tables), filters, deletions)
			case 3:
				s.Write(Cell{Row: row, Column: column, Stamp: stamp, Deleted: true})
				delete(model, row+" "+column)
			default:
				s.Write(Cell{Row: row, Column: column, Value: strconv.Itoa(int(stamp)), Stamp: stamp})
				model[row+" "+column] = strconv.Itoa(int(stamp))
			}
			read, places := s.Read(row, column)
			if want, has := model[row+" "+column]; has != (len(read) == 1 && !read[0].Deleted) || has && read[0].Value != want {
				t.Fatalf("%s %s reads as %v, want %q", row, column, read, want)
			}
			if places > 1+len(s.Tables) {
				t.Fatalf("the read checked %d places, but there are only %d SSTables and the memtable", places, len(s.Tables))
			}
		}
		seen := make(map[string]string)
		for _, c := range s.Scan("", "") {
			seen[c.Row+" "+c.Column] = c.Value
		}
		if !maps.Equal(seen, model) {
			t.Fatalf("the scan returned %v, want %v", seen, model)
		}
	})
}

func TestDroppingATombstoneTooEarlyResurrectsTheValue(t *testing.T) {
	var s Store
	s.Write(Cell{Row: "a", Value: "1", Stamp: 1})
	s.Compact(0, Filters{}, none)
	s.Write(Cell{Row: "a", Stamp: 2, Deleted: true})
	s.Compact(0, Filters{}, none)
	if seen := s.Scan("", ""); len(seen) != 0 {
		t.Fatalf("expected no cells, got %v", seen)
	}
	s.Compact(1, Filters{}, deletions)
	if seen := s.Scan("", ""); len(seen) != 1 || seen[0].Value != "1" {
		t.Errorf("expected the value 1 from the older SSTable, got %v", seen)
	}
}

func TestATombstoneWinsATimestampTie(t *testing.T) {
	a, b, gone := Cell{Value: "a", Stamp: 1}, Cell{Value: "b", Stamp: 1}, Cell{Stamp: 1, Deleted: true}
	for _, order := range [][]Cell{{a, b, gone}, {gone, b, a}, {b, gone, a}} {
		var s Store
		for _, c := range order {
			s.Write(c)
		}
		if !slices.Equal(s.Memtable, []Cell{gone}) {
			t.Errorf("writing %v left %v in the memtable, want the tombstone", order, s.Memtable)
		}
	}
}

func TestAScanExcludesItsEndRow(t *testing.T) {
	var s Store
	for i, row := range []string{"c", "a", "b"} {
		s.Write(Cell{Row: row, Stamp: int64(i)})
		s.Compact(0, Filters{}, none)
	}
	if seen := s.Scan("b", "c"); len(seen) != 1 || seen[0].Row != "b" {
		t.Errorf("expected row b, got %v", seen)
	}
	if seen := s.Scan("d", "b"); len(seen) != 0 {
		t.Errorf("expected nothing between d and b, got %v", seen)
	}
}

// A Bloom filter with m bits, k hashes and n keys has a false positive rate of (1−e^(−kn/m))^k: 0.82% for 10 bits per key and 7 hashes.
func TestABloomFilterWithTenBitsPerKeyHasUnderOnePercentFalsePositives(t *testing.T) {
	const keys, lookups = 100_000, 1_000_000
	cells := make([]Cell, keys)
	for i := range cells {
		cells[i].Row = strconv.Itoa(i)
	}
	filter := Filters{Bits: 10, Hashes: 7}.Of(cells)
	falsePositives := 0
	for i := range keys + lookups {
		switch may := filter.May(strconv.Itoa(i), ""); {
		case i < keys && !may:
			t.Fatalf("false negative for key %d", i)
		case i >= keys && may:
			falsePositives++
		}
	}
	if percent := 100 * float64(falsePositives) / lookups; percent < .77 || percent > .87 {
		t.Errorf("the false positive rate is %.3f%%, want 0.82%%", percent)
	}
}

func TestARowIsTheRangeUpToItsSuccessor(t *testing.T) {
	rows := []string{"", "a", "a\x00", "ab", "b"}
	rapid.Check(t, func(t *rapid.T) {
		var s Store
		for range rapid.IntRange(0, 12).Draw(t, "cells") {
			s.Write(Cell{Row: rapid.SampledFrom(rows).Draw(t, "row"), Column: rapid.SampledFrom(rows).Draw(t, "column")})
		}
		for _, row := range rows {
			want := slices.DeleteFunc(slices.Clone(s.Memtable), func(c Cell) bool { return c.Row != row })
			if got := rowOf(s.Memtable, row); !slices.Equal(got, want) {
				t.Fatalf("row %q is %v; expected %v", row, got, want)
			}
			if got := between(s.Memtable, row, row+"\x00"); !slices.Equal(got, want) {
				t.Fatalf("the range of row %q is %v; expected %v", row, got, want)
			}
		}
	})
}
