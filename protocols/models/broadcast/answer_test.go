package broadcast

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		r.Expect("Broadcasts", stagetest.Count(r.Past.Handled(Broadcast{}), func(m engine.Moment) bool { // a restarted process ignores the command
			return !r.Past.Actions().Before(m).Last(func(x engine.Moment) bool { return x.Name == "restart" && x.Node == m.Node }).Happened()
		}))
		crashed := func(m engine.Moment) bool {
			return r.Past.Actions().First(func(x engine.Moment) bool { return x.Name == "crash" && x.Node == m.Node }).Happened()
		}
		r.Expect("Deliveries", len(r.Past.Remembered(deliveries))-stagetest.Count(r.Past.Remembered(deliveries), crashed))
		if !r.Past.Actions().Last(engine.Is("crash")).Happened() { // the load goes on at a process that has crashed
			r.CheckOwnCard()
		}
	})
}
