package gfs

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// A chunk is 64 MB (§2.5), drawn as 8 cells of 8 MB. A record is at most a quarter of a chunk (§3.3).
const perChunk = 8

// A Cell is 8 MB of a chunk.
type Cell struct {
	Op    engine.OpID // the write or append that it belongs to; 0 if empty or padding
	N, Of int         // its position in that mutation, from 1, and the mutation's length
	Text  string
	Kept  bool // part of a record, which only a write may overwrite
}

// padding fills the end of a chunk when a record doesn't fit.
const padding = "pad"

// cellsOf returns the cells of a write or an append.
func cellsOf(op engine.OpID, text string, size int, record bool) []Cell {
	cells := make([]Cell, size)
	for i := range cells {
		cells[i] = Cell{Op: op, N: i + 1, Of: size, Text: text, Kept: record}
	}
	return cells
}

func (c Cell) String() string {
	switch {
	case c.Text == "":
		return "·"
	case c.Of > 1:
		return engine.Plain(c.Text) + strconv.Itoa(c.N)
	}
	return engine.Plain(c.Text)
}

// textOf formats cells for display: a1 a2.
func textOf(cells []Cell) string {
	text := ""
	for i, c := range cells {
		if i > 0 {
			text += " "
		}
		text += c.String()
	}
	return text
}

// A Replica is a chunkserver's on-disk copy of a chunk.
type Replica struct {
	Version int // 0 if there is no replica
	Cells   [perChunk]Cell
}

// end returns the offset of the next record.
func (r *Replica) end() int {
	for i := perChunk; i > 0; i-- {
		if r.Cells[i-1].Text != "" {
			return i
		}
	}
	return 0
}
