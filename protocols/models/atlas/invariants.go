package atlas

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

func invariants() []engine.Invariant {
	return []engine.Invariant{{Name: "sums agree", Title: "A mirror’s stored rates add up to the events that were reported to it",
		Check: func(g *engine.Global) error {
			for id, m := range engine.Changed[*mirror](g) {
				if has := m.store.total(); has != m.store.Received {
					return engine.Violated("%v received reports with a total count of %s, but its time series add up to %s", id, eventCount(m.store.Received), eventCount(has))
				}
			}
			return nil
		},
		Says: func(g *engine.Global) (text string) {
			for id, m := range engine.Each[*mirror](g) {
				if text != "" {
					text += ", "
				}
				text += say.Sprintf("%v: %s", id, eventCount(m.store.Received))
			}
			return text
		}}}
}

// eventCount formats a sum of rate × milliseconds as a number of events.
func eventCount(sum int64) string { return Number(scaled(sum, 1, 1000)).short() }
