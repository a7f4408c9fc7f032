// Package effort measures a simulation in events, the unit of a request's budget. One step of a user's program can take as long as
// thousands of ordinary events, so its work counts too.
package effort

import "quorumlab/protocols/sim"

// unitsPerEvent is the amount of a program's work that counts as one event.
const unitsPerEvent = 250

// A Meter measures the work of a world's program since the last reading.
type Meter struct{ read int64 }

// From returns a meter that starts at the world's present state.
func From(w *sim.World) Meter { return Meter{w.Work()} }

// Extra returns the work since the last reading, in events. It is 0 for a Go engine.
func (m *Meter) Extra(w *sim.World) int {
	events := max(0, w.Work()-m.read) / unitsPerEvent
	m.read += events * unitsPerEvent
	return int(events)
}

// Event returns the cost of the event that has just happened.
func (m *Meter) Event(w *sim.World) int { return 1 + m.Extra(w) }
