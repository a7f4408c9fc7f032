package copysets

import (
	"strconv"

	"quorumlab/protocols/engine/say"
)

// PowerCut asks the master to simulate power outages and count the data lost.
type PowerCut struct {
	Dark  int `help:"how many random machines fail in each outage, up to the cluster size" alias:"failed" min:"1" max:"60"`
	Times int `help:"how many outages to simulate" min:"1" max:"1000"`
}

// Does names the command in menus.
func (PowerCut) Does() string { return "simulate power outages" }

// Lose is the number of outages that lost data under the placement in use.
type Lose struct{ Cuts int }

// Text implements engine.Texter.
func (l Lose) Text() string { return "data lost in " + say.Count(l.Cuts, "outage", "outages") }

// Messages between the master and machines. Chunks are numbered from 1.
type (
	// Report lists the chunks on a machine's disk at startup.
	Report struct{ Chunks []int }
	// Place assigns chunks to a machine.
	Place struct{ Chunks []int }
	// Placed acknowledges that the chunks are on disk.
	Placed struct{}
)

// Label summarizes the chunks.
func (m Report) Label() string { return label(m.Chunks) }

// Label summarizes the chunks.
func (m Place) Label() string { return label(m.Chunks) }

func label(chunks []int) string {
	if len(chunks) == 1 {
		return "chunk " + strconv.Itoa(chunks[0])
	}
	return strconv.Itoa(len(chunks)) + " chunks"
}
