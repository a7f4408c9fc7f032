package cassandra

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/hashring"
	"quorumlab/protocols/kit/sstable"
)

// A row is a slice of cells, sorted by column. A row tombstone is a cell with an empty column name, so it sorts first.

// unshadowed removes the cells of one row that its row tombstone shadows. It modifies row.
func unshadowed(row []sstable.Cell) []sstable.Cell {
	if len(row) == 0 || row[0].Column != "" {
		return row
	}
	return slices.DeleteFunc(row, func(c sstable.Cell) bool { return c.Column != "" && c.Stamp <= row[0].Stamp })
}

// split groups sorted cells into rows.
func split(cells []sstable.Cell) (rows [][]sstable.Cell) {
	for at := 0; at < len(cells); {
		end := at
		for end < len(cells) && cells[end].Row == cells[at].Row {
			end++
		}
		rows = append(rows, unshadowed(slices.Clone(cells[at:end])))
		at = end
	}
	return rows
}

// merge reconciles two copies of a row.
func merge(a, b []sstable.Cell) []sstable.Cell { return unshadowed(sstable.Merge(a, b)) }

// missing returns the cells of row that are not in from.
func missing(row, from []sstable.Cell) (cells []sstable.Cell) {
	for _, c := range row {
		if !slices.Contains(from, c) {
			cells = append(cells, c)
		}
	}
	return cells
}

// live returns the cells that are not tombstones.
func live(row []sstable.Cell) []sstable.Cell {
	return slices.DeleteFunc(slices.Clone(row), func(c sstable.Cell) bool { return c.Deleted })
}

// digest hashes a row, including its timestamps and tombstones.
func digest(row []sstable.Cell) uint64 {
	var b strings.Builder
	for _, c := range row {
		b.WriteString(c.Column + "\x00" + c.Value + "\x00")
		if c.Deleted {
			b.WriteByte(1)
		}
		for at := 0; at < 64; at += 8 {
			b.WriteByte(byte(c.Stamp >> at))
		}
	}
	return hashring.Murmur3(b.String())
}

// rowText formats the cells of a row for labels and panels.
func rowText(row []sstable.Cell) string {
	if len(row) == 0 {
		return "no data"
	}
	var cells []string
	for _, c := range live(row) {
		cells = append(cells, cellName(c)+" = "+c.Value)
	}
	if len(cells) == 0 {
		return deletedName(row) + " deleted"
	}
	return engine.Plain(strings.Join(cells, ", "))
}

// rowPhrase is rowText as a noun phrase, for use in a sentence.
func rowPhrase(row []sstable.Cell) string {
	if len(row) > 0 && len(live(row)) == 0 {
		return "a tombstone for " + deletedName(row)
	}
	return rowText(row)
}

// deletedName names the column or row that some tombstones delete.
func deletedName(tombstones []sstable.Cell) string {
	if len(tombstones) == 1 {
		return engine.Plain(cellName(tombstones[0]))
	}
	return engine.Plain(tombstones[0].Row)
}

// cellName returns "row.column", or just the row for the default column and for a row tombstone.
func cellName(c sstable.Cell) string {
	if c.Column == "" || c.Column == oneColumn {
		return c.Row
	}
	return c.Row + "." + c.Column
}
