package sstable

import "strings"

// A Cell is a value or a tombstone for one column of a row.
type Cell struct {
	Row, Column string
	Value       string
	Stamp       int64 // timestamp; the higher one wins
	Deleted     bool
}

// byKey orders cells by row, then by column.
func byKey(a, b Cell) int {
	if order := strings.Compare(a.Row, b.Row); order != 0 {
		return order
	}
	return strings.Compare(a.Column, b.Column)
}

// newer reconciles two cells of the same column. On equal timestamps a tombstone wins, and then the greater value, so that all replicas
// pick the same cell.
func newer(a, b Cell) Cell {
	switch {
	case a.Stamp != b.Stamp:
		if a.Stamp > b.Stamp {
			return a
		}
	case a.Deleted != b.Deleted:
		if a.Deleted {
			return a
		}
	case a.Value >= b.Value:
		return a
	}
	return b
}

// Merge merges two sorted runs into a new one, keeping the newest cell of each column.
func Merge(a, b []Cell) []Cell {
	merged := make([]Cell, 0, len(a)+len(b))
	for len(a) > 0 && len(b) > 0 {
		switch order := byKey(a[0], b[0]); {
		case order < 0:
			merged, a = append(merged, a[0]), a[1:]
		case order > 0:
			merged, b = append(merged, b[0]), b[1:]
		default:
			merged, a, b = append(merged, newer(a[0], b[0])), a[1:], b[1:]
		}
	}
	return append(append(merged, a...), b...)
}

// between returns the sorted cells whose rows are in [from, to). An empty bound is open.
func between(cells []Cell, from, to string) []Cell {
	first, last := rowStart(cells, from), len(cells)
	if to != "" {
		last = rowStart(cells, to)
	}
	return cells[first:max(first, last)]
}

// rowOf returns the sorted cells of one row.
func rowOf(cells []Cell, row string) []Cell {
	cells = cells[rowStart(cells, row):]
	n := 0
	for n < len(cells) && cells[n].Row == row {
		n++
	}
	return cells[:n]
}

// rowStart returns the number of sorted cells that come before a row. Every read searches each SSTable, and
// slices.BinarySearchFunc would copy two cells for each comparison.
func rowStart(cells []Cell, row string) int {
	low, high := 0, len(cells)
	for low < high {
		if middle := (low + high) / 2; cells[middle].Row < row {
			low = middle + 1
		} else {
			high = middle
		}
	}
	return low
}
