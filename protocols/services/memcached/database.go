package memcached

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/serving"
)

// The topics that nodes remember. The text of each is a key.
const (
	queried  = "queried"  // a fetch begins to recompute a value; N is its operation
	bypassed = "bypassed" // it does so because server N did not respond
	waited   = "waited"   // fetch N waits for a lease holder
	evicted  = "evicted"
)

const (
	recent       = 5 * engine.Second // what the database's chart and the counters cover
	chartBars    = 20
	stampedeSize = 4 // fewer overlapping queries for one key happen by chance
)

// database is where the stage draws recomputations. It is not a node: a client just takes time to recompute a value.
const database = "Database"

// A herd is a query for a key, with those that repeated it before its result was in the cache.
type herd struct {
	first, last engine.Moment
	size        int
}

// herdsOf groups queries. It returns the largest herd, and calls each for every query, with whether it repeats another.
func herdsOf(s *engine.Snapshot, queries engine.Moments, each func(q engine.Moment, repeats bool)) (largest herd) {
	herds := map[string]herd{}
	for _, q := range queries {
		h := herds[q.Text]
		if h.size > 0 {
			if done := s.Past.Returned(engine.OpID(h.first.N)); done.Happened() && done.Event < q.Event {
				h = herd{}
			}
		}
		if h.size == 0 {
			h.first = q
		}
		h.size, h.last = h.size+1, q
		if herds[q.Text] = h; h.size > largest.size {
			largest = h
		}
		if each != nil {
			each(q, h.size > 1)
		}
	}
	return largest
}

// drawDatabase shows the load that misses cause, if the cluster has a setting for cache-aside reads. The card can't
// wait for the first one, because cards must not move.
func drawDatabase(s *engine.Scene, clients []*engine.Card) {
	if p := s.Params.(Params); p.Recompute == defaults().Recompute && !p.Leases {
		return
	}
	const width = engine.Time(recent / chartBars)
	buckets, queries := make([]engine.Bucket, chartBars), serving.Within(&s.Snapshot, s.Past.Remembered(queried), recent)
	largest := herdsOf(&s.Snapshot, queries, func(q engine.Moment, repeats bool) {
		if b := &buckets[max(0, chartBars-1-int(s.Now/width-q.At/width))]; repeats {
			b.Failed++
		} else {
			b.Succeeded++
		}
	})
	running := 0
	for _, c := range engine.Each[*client](s.Running) {
		running += c.recomputing("")
	}
	card := s.Inset(database, database, engine.DatabaseIcon, 0).Activity("", "serves every miss")
	bars := card.Bars("queries", buckets)
	bars.Text, bars.Label = engine.Sprint("%", len(queries)), "5 s ago"
	card.Facts().Chars = 12
	card.Fact("running now", "%", running)
	if largest.size < 2 {
		card.Fact("repeated", "nothing")
	} else if cell := card.Fact("repeated", "% ×%", largest.first.Text, largest.size); largest.size >= stampedeSize {
		cell.Mark = engine.Doubtful
		card.Activity(engine.Diamond, "stampede")
	}
	for _, c := range clients {
		s.Link(c.End, card.End, engine.DataLink, "")
	}
	s.Legend(engine.BusySample, "query")
	s.Legend(engine.FailedSample, "repeats a running query")
}
