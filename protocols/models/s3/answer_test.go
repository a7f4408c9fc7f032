package s3

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestCardsAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "crash i1", Verdict: engine.Degraded, Says: "The index is down", Blames: "crash i1"},
		{Settings: "repair=1m", Incidents: "lose d1 + lose d2 + lose d3 + lose d4 + Flip a bit", Verdict: engine.Broken,
			Title: "but lost 5", Says: "on d1, d2, d3, d4 and d5 is gone or corrupt"},
	})
}

func TestASecondBitFlipDamagesAnotherShard(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "repair=1m data=5 parity=4", Incidents: "Flip a bit + Flip a bit", Verdict: engine.Good, Title: "7 of 9 shards"},
	}, func(r *stagetest.Run) { r.Expect("Can still lose", 2) })
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		r.Expect("Failed requests", stagetest.Count(stagetest.Ops[Get](r), stagetest.Failed))
		p := r.Params.(Params)
		r.ExpectPercent("Storage used", len(r.Past.Sent(Store{})), len(stagetest.Ops[Put](r))*p.Data, 1)

		// Follow each shard through the event log, from the disk that stored or rebuilt it to that disk's loss or a bit flip.
		spare, lost := p.Parity, 0
		for _, key := range []string{"cat", "dog"} {
			intact := map[int64]bool{}
			survives := func(stored engine.Moment, n int64) {
				destroyed := r.Past.Actions().From(stored).First(func(m engine.Moment) bool {
					return m.Name == "lose" && m.Node == stored.Node
				})
				rotted := stagetest.Count(r.Past.Remembered(rottedTopic).From(stored), func(m engine.Moment) bool {
					return m.Node == stored.Node && m.Text == key && m.N == n
				})
				rewritten := r.Past.Remembered(rebuiltTopic).From(stored).Last(func(m engine.Moment) bool {
					return m.Node == stored.Node && m.Text == key && m.N == n
				})
				if !destroyed.Happened() && rewritten.Event <= stored.Event && rotted == 0 {
					intact[n] = true
				}
			}
			for _, m := range r.Past.Handled(Store{}) {
				if piece := m.Value.(Store).Piece; piece.Key == key {
					survives(m, int64(piece.N))
				}
			}
			for _, m := range r.Past.Remembered(rebuiltTopic) {
				if m.Text == key {
					survives(m, m.N)
				}
			}
			if spare = min(spare, len(intact)-p.Data); len(intact) < p.Data {
				lost++
			}
		}
		r.Expect("Can still lose", max(0, spare))
		r.Expect("Objects lost", lost)
		if len(r.Past.Remembered(rebuiltTopic)) == 0 { // every shard is where its PUT sent it
			zones := map[int]int{}
			for _, m := range r.Past.Sent(Store{}) {
				if strings.Contains(r.Counter("Can still lose").Note, m.Value.(Store).Piece.Key) {
					zones[(m.Peer.Index()-1)/3]++
				}
			}
			r.Expect("Most in one zone", max(zones[0], zones[1], zones[2]))
		}
		r.CheckCard()
	})
}
