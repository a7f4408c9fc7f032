package gfs

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// Client commands, which all operate on one file.
type (
	// Write writes at an offset that the client chooses.
	Write struct {
		Text string `arg:"true" min:"1" max:"4" help:"the data to write"`
		At   int    `optional:"true" min:"0" max:"63" help:"file offset in cells; a chunk has 8 cells"`
		Len  int    `min:"1" max:"8" help:"length in cells of 8 MB"`
	}
	// Append writes a record at an offset that GFS chooses.
	Append struct {
		Text string `arg:"true" min:"1" max:"4" help:"the record to append"`
		Len  int    `min:"1" max:"2" help:"length in cells of 8 MB, up to a quarter of a chunk"`
	}
	// Read reads a range of the file, using one replica per chunk.
	Read struct {
		At   int           `optional:"true" min:"0" max:"999" help:"file offset in cells"`
		Len  int           `min:"1" max:"16" help:"length in cells"`
		From engine.NodeID `optional:"true" help:"the chunkserver to read from, if the client knows that it has a replica"`
	}
)

// ReReplicate asks the master to restore missing replicas.
type ReReplicate struct{}

// Operation results.
type (
	Written    struct{}
	Appended   struct{ At int } // the record's file offset, in cells
	Contents   struct{ Cells []string }
	Replicated struct{ Copies int } // number of replicas created
	Failed     struct{}             // some replicas may have the mutation
)

// Unsure marks the outcome as unknown.
func (Failed) Unsure() {}

// Text gives the record's offset.
func (r Appended) Text() string { return "appended at offset " + strconv.Itoa(r.At) }

// Text lists the cells.
func (r Contents) Text() string {
	text := "contents"
	for _, c := range r.Cells {
		text += " " + c
	}
	return text
}
