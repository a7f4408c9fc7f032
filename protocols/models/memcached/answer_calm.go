package memcached

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// explainCalm covers a cache that works. It tells the latest thing that has cost the database queries, apart from ordinary misses.
func explainCalm(a *engine.Answer, misses engine.Moments, largest herd, reads *serving.Traffic) {
	requests := a.Past.Handled(CacheRequest{})
	hot := hottest(requests)
	isHot := func(m engine.Moment) bool { return m.Text == hot }
	stored := requests.First(func(m engine.Moment) bool {
		r := m.Value.(CacheRequest)
		return r.Key == hot && r.Value != ""
	})
	var refill herd // the last for the hot key, which had been in the cache or has had readers waiting for it
	herdsOf(&a.Snapshot, misses, func(h herd) {
		if isHot(h.last) {
			refill = h
		}
	})
	waits := slices.DeleteFunc(slices.Clone(a.Past.Remembered(waited).From(refill.first)), func(m engine.Moment) bool { return !isHot(m) })
	if len(waits) == 0 && (!stored.Happened() || refill.first.Event < stored.Event) {
		refill = herd{}
	}
	if largest.size < stampedeSize {
		largest = herd{}
	}
	bypass, surge := a.Past.Remembered(bypassed).Last(nil), serving.Surge(&a.Snapshot)
	eviction := a.Past.Remembered(evicted).From(surge).First(isHot)
	refilled := refill.last.Event
	if surge.Happened() && eviction.Happened() || refill.size < stampedeSize && len(waits) == 0 && bypass.Happened() {
		refilled = 0 // it is a part of the scan or of the outage
	}
	switch max(bypass.Event, largest.last.Event, surge.Event, refilled) {
	case 0:
		a.Conclude(engine.Good, "Healthy", "% of % needed the database", len(misses), say.Count(reads.Issued, "read has", "reads have"))
		a.Because(misses.First(nil), engine.AtName(database), "A miss costs one query, whose result is then cached")
		becauseHit(a, hot)
	case bypass.Event:
		explainRecovery(a, bypass)
	case largest.last.Event:
		explainStampede(a, largest, engine.Good, "Stampede over")
	case surge.Event:
		explainScan(a, surge, eviction, hot)
	default:
		explainRefill(a, refill, waits)
	}
}

// hottest returns the key with the most requests among some.
func hottest(requests engine.Moments) (key string) {
	counts := map[string]int{}
	for _, m := range requests {
		k := m.Value.(CacheRequest).Key
		counts[k]++
		if counts[k] > counts[key] {
			key = k
		}
	}
	return key
}

// explainRecovery covers a server that responds again. last is the last read that bypassed it.
func explainRecovery(a *engine.Answer, last engine.Moment) {
	server := serverOf(last)
	stopped := cause.FellSilent(a.Past, last.Node, server, last)
	bypasses := bypassesOf(a.Past.Remembered(bypassed), server).From(stopped) // those of earlier outages are another story
	a.Conclude(engine.Good, "Recovered", "% got no response from %, and went to the database", say.Count(len(bypasses), "read", "reads"), server)
	becauseBypassed(a, bypasses, stopped)
	failedAll := cause.Outage(a.Past.Actions().Before(last), server).Happened()
	back := a.Past.Handled(CacheResponse{}).From(last).First(func(m engine.Moment) bool {
		affected, hit := failedAll || m.Node == last.Node, m.Peer == server && m.Value.(CacheResponse).Status == Hit
		return affected && hit && endsOperation(a, m)
	})
	a.Because(back, "", "% gets a hit from % again", back.Node, server)
}

// endsOperation reports whether a client used a response. It ignores one that arrives after the timeout.
func endsOperation(a *engine.Answer, response engine.Moment) bool {
	for op := range a.Recent(a.History.Count()) {
		if a.Past.Returned(op.ID).Event == response.Event {
			return true
		}
	}
	return false
}

// explainScan covers a load that was added. lost is the hot key's first eviction since then.
func explainScan(a *engine.Answer, load, lost engine.Moment, hot string) {
	evictions, queries := a.Past.Remembered(evicted).From(load), a.Past.Remembered(queried).From(load)
	items := say.Count(len(evictions), "item", "items")
	switch {
	case len(evictions) == 0:
		a.Conclude(engine.Good, "Absorbed", "The cache has room for the new keys, and evicts nothing")
	case lost.Happened():
		a.Conclude(engine.Good, "Evicted", "The cache evicts %, including the hot key %", items, hot)
	default:
		a.Conclude(engine.Good, "Absorbed", "The cache evicts %, but not the hot key %", items, hot)
	}
	a.Explain("That is since the new reads began. The database has had % in that time.", say.Count(len(queries), "query", "queries"))
	first := evictions.First(nil)
	a.Because(queries.First(nil), engine.AtName(database), "Each missing key costs a query, and then takes room in the cache")
	a.Because(first, "", "% is full, and evicts %, its least recently used item", first.Node, first.Text)
	if lost.Happened() {
		a.Because(lost, "", "Newer keys push % out between two of its reads", hot)
	} else {
		becauseHit(a, hot)
	}
}

func becauseHit(a *engine.Answer, key string) {
	read := a.Past.Handled(CacheRequest{}).Last(func(m engine.Moment) bool { return m.Value.(CacheRequest).Key == key })
	a.Because(read, "", "Each read of % makes it the most recently used item again", key)
}

// explainRefill covers the hot key's last miss, if that has caused no stampede. waits are the polls for its lease since then.
func explainRefill(a *engine.Answer, h herd, waits engine.Moments) {
	first, key, queries := h.first, h.first.Text, say.Count(h.size, "query", "queries")
	waiters := map[int64]bool{}
	for _, m := range waits {
		waiters[m.N] = true
	}
	if len(waiters) > 0 {
		a.Conclude(engine.Good, "No stampede", "The database gets % for “%”, while % for the lease holder", queries, key,
			say.Count(len(waiters), "read waits", "reads wait"))
		a.Explain("Only the first miss gets a lease, which is the right to refill the key.")
		a.Because(first, engine.AtName(database), "% misses % first, gets the lease, and queries the database", first.Node, key)
		a.Because(waits[0], "", "The lease is taken, so later reads wait instead of querying")
	} else {
		a.Conclude(engine.Good, "Refilled", "Refilling % costs the database %", key, queries)
		a.Because(first, engine.AtName(database), "% misses %, and queries the database", first.Node, key)
	}
	becauseRefilled(a, first)
}
