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

// A herd is a query for a key, with those that repeated it before any of their results was in the cache.
type herd struct {
	first, last engine.Moment
	size        int
	done        int64 // the event at which the first of its fetches ended, or 0
}

// herdsOf groups queries. It returns the largest herd, and calls each for every query, with the herd whose last it is.
func herdsOf(s *engine.Snapshot, queries engine.Moments, each func(herd)) (largest herd) {
	herds := map[string]herd{}
	for _, q := range queries {
		h := herds[q.Text]
		if h.size == 0 || h.done != 0 && h.done < q.Event {
			h = herd{first: q}
		}
		h.size, h.last = h.size+1, q
		if end := s.Past.Returned(engine.OpID(q.N)).Event; end != 0 && (h.done == 0 || end < h.done) {
			h.done = end
		}
		herds[q.Text] = h
		if h.size > largest.size {
			largest = h
		}
		each(h)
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
	largest := herdsOf(&s.Snapshot, queries, func(h herd) {
		if b := &buckets[max(0, chartBars-1-int(s.Now/width-h.last.At/width))]; h.size > 1 {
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
