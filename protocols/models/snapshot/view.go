package snapshot

import (
	"strconv"

	"quorumlab/protocols/engine"
)

const (
	panelRecorded = "recorded"
	panelNotes    = "notes"

	statusIdle      = "idle"
	statusRecording = "recording"
	statusRecorded  = "recorded"
)

// View draws a process and its latest local snapshot.
func (p *process) View(v *engine.View) {
	own := p.local(p.last)
	switch {
	case own == nil:
		v.Status(statusIdle)
	case own.complete():
		v.Status(statusRecorded)
	default:
		v.Status(statusRecording)
	}
	if p.last > 0 {
		v.Epoch(int64(p.last))
	}
	v.Tally("%", dollars(p.money))
	if v.Brief() {
		return
	}
	if p.noted >= 0 {
		v.Row(panelNotes).Cell("balance "+strconv.Itoa(p.noted), 0, engine.Unmarked)
	}
	if own == nil {
		return
	}
	row := v.Row(panelRecorded)
	row.Cell("balance "+strconv.Itoa(own.Money), 0, engine.Unmarked)
	for _, c := range own.Channels {
		if c.Money > 0 {
			row.Cell("in flight from "+c.From.String()+" "+strconv.Itoa(c.Money), 0, engine.Unmarked)
		}
	}
}
