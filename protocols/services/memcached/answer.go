package memcached

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// answer says how much load the cache has let through to the database, and why.
func answer(a *engine.Answer) {
	s := &a.Snapshot
	latest := serving.LastFault(s, serving.Of[Delete])
	if restart := a.Past.Actions().From(latest).Last(engine.Is("restart")); restart.Happened() {
		latest = restart
	}
	server, silence, outage := silentServer(s, latest)
	fault := cmp.Or(silence, latest)
	all := a.Past.Remembered(queried)
	queries := all.From(fault)
	bypasses := slices.DeleteFunc(slices.Clone(a.Past.Remembered(bypassed).From(fault)), func(m engine.Moment) bool {
		return serverOf(m) != server
	})
	largest := herdsOf(s, serving.Within(s, queries, recent), nil)
	ongoing := largest.size >= stampedeSize
	if !ongoing && fault.Happened() {
		largest = herdsOf(s, all.From(latest), nil)
	}
	reads := serving.Measure(s, fault, engine.Hour, serving.Of[Fetch])
	lastBypass := bypasses.Last(nil)
	ongoing = ongoing && largest.first.Event > lastBypass.Event

	abandoned := abandonedLease(s)

	a.Count("Hit rate", "%", hitRate(s)).Noting("last 5 s").When(outage, engine.Degraded)
	a.Count("Database queries", "%", len(serving.Within(s, all, recent))).Noting("last 5 s").When(outage || ongoing, engine.Degraded)
	if c := a.Count("Queries for one miss", "%", largest.size).When(ongoing, engine.Degraded); largest.size > 1 {
		c.Noting("for %", largest.first.Text)
	}
	a.Count("Evictions", "%", len(a.Past.Remembered(evicted)))
	reads.CountSlowest(a, "Slowest fetch", fault)

	switch {
	case reads.Sent == 0: // the commands of a lock or a counter: only the application knows what they should return
	case outage:
		a.Conclude(engine.Degraded, "Cache down", "Every read of %'s keys now goes to the database", server)
		a.Explain("Clients don't move keys to another server, so % bypassed the cache.", say.Count(len(bypasses), "read has", "reads have"))
		explainBypass(a, fault, bypasses.First(nil))
		a.Because(a.Past.Present(), engine.AtName(database), "Nothing caches the results, so the next read queries again")
	case abandoned.Happened():
		explainAbandoned(a, fault, abandoned)
	case largest.size >= stampedeSize && largest.first.Event > lastBypass.Event:
		explainStampede(a, latest, largest, ongoing)
	case lastBypass.Happened():
		a.Conclude(engine.Good, "Recovered", "While % was not responding, % went to the database", server, say.Count(len(bypasses), "read", "reads"))
		a.Explain("The slowest took %.", reads.Slowest)
		explainBypass(a, fault, bypasses[0])
		a.BecauseOf(a.Past.Actions().From(fault).Last(func(m engine.Moment) bool {
			return engine.IsRepair(m) && (m.Node == server || m.Name == "heal")
		}))
	case fault.Name == "load":
		explainScan(a, fault, len(queries))
	default:
		explainRefill(a, fault, queries, reads.Sent, len(all))
	}
	reads.Summarize(a)
}

func serverOf(bypass engine.Moment) engine.NodeID { return engine.ID('n', int(bypass.N)) }

// silentServer returns the server that reads have had to bypass since the latest incident, or still have to, and the fault behind that.
// outage says that it is still not responding.
func silentServer(s *engine.Snapshot, latest engine.Moment) (id engine.NodeID, fault engine.Moment, outage bool) {
	actions, bypasses := s.Past.Actions(), s.Past.Remembered(bypassed)
	absent := s.Select(func(m engine.Member) bool {
		_, how := cause.Absence(actions, m.ID)
		return m.Role == "server" && how != ""
	})
	if last := bypasses.Last(func(m engine.Moment) bool { return slices.Contains(absent, serverOf(m)) }); last.Happened() {
		fault, _ = cause.Absence(actions, serverOf(last))
		return serverOf(last), fault, true
	}
	last := bypasses.From(latest).Last(nil)
	if !last.Happened() {
		return 0, fault, false
	}
	id = serverOf(last)
	if fault = cause.OfSymptom(actions, last, id); fault.Happened() {
		return id, fault, s.Since(last) < recent
	}
	return id, actions.Before(last).Last(func(m engine.Moment) bool {
		return engine.IsFault(m) && slices.Contains(cause.Nodes(m), id)
	}), false
}

// hitRate covers the recent reads. One that got no response is a miss, and polling for a lease holder's result is not a read.
func hitRate(s *engine.Snapshot) string {
	hits, reads := 0, len(serving.Within(s, s.Past.Remembered(bypassed), recent))
	for _, m := range serving.Within(s, s.Past.Sent(CacheResponse{}), recent) {
		switch m.Value.(CacheResponse).Status {
		case Hit:
			hits, reads = hits+1, reads+1
		case Miss, Won:
			reads++
		}
	}
	if reads == 0 {
		return "–"
	}
	return serving.Percent(hits, reads)
}

func explainBypass(a *engine.Answer, fault, first engine.Moment) {
	a.BecauseOf(fault)
	a.Because(first, "", "% gets no value from %, so it asks the database for %", first.Node, serverOf(first), first.Text)
}

// abandonedLease returns a fetch's first wait for a lease that no client is going to use. A holder needs no longer than a timeout to
// start its query, or to store the result.
func abandonedLease(s *engine.Snapshot) engine.Moment {
	waits, patience := s.Past.Remembered(waited), 2*s.Params.(Params).Timeout
	poll := serving.Within(s, waits, patience+leasePause).Last(func(m engine.Moment) bool {
		return !s.Past.Returned(engine.OpID(m.N)).Happened()
	})
	if !poll.Happened() {
		return poll
	}
	for _, c := range engine.Each[*client](s.Running) {
		for _, f := range c.fetches { // order: any holder will do
			if f.Key == poll.Text && f.Lease != 0 {
				return engine.Moment{}
			}
		}
	}
	return waits.First(func(m engine.Moment) bool {
		return m.Text == poll.Text && s.Since(m) >= patience && !s.Past.Returned(engine.OpID(m.N)).Happened()
	})
}

func explainAbandoned(a *engine.Answer, fault, wait engine.Moment) {
	a.Conclude(engine.Degraded, "Lease abandoned", "Reads of “%” wait for a lease that no client is using", wait.Text)
	a.Explain("The server granted it to a request whose client had stopped waiting. It expires after %.", a.Params.(Params).LeaseTTL)
	a.BecauseOf(fault)
	a.Because(wait, "", "The lease for % is taken, so % waits instead of querying", wait.Text, wait.Node)
	a.Because(a.Past.Present(), engine.AtName(database), "No query for % is running, so nothing refills the key", wait.Text)
}

func explainStampede(a *engine.Answer, fault engine.Moment, h herd, ongoing bool) {
	verdict, label := engine.Good, "Recovered"
	if ongoing {
		verdict, label = engine.Degraded, "Stampede"
	}
	key := h.first.Text
	a.Conclude(verdict, label, "% reads miss the key “%”, and each sends the database the same query", h.size, key)
	a.Explain("This is a cache stampede, or thundering herd. One query would have been enough.")
	a.BecauseOf(fault)
	a.Because(h.first, "", "% misses %, and queries the database", h.first.Node, key)
	a.Because(h.last, engine.AtName(database), "The key is still missing, so % more reads repeat that query", h.size-1)
	becauseRefilled(a, h.first)
}

func becauseRefilled(a *engine.Answer, query engine.Moment) {
	stored := a.Past.Handled(CacheRequest{}).From(query).First(func(m engine.Moment) bool {
		r := m.Value.(CacheRequest)
		return r.Key == query.Text && r.Value == fetchedValue(engine.OpID(query.N))
	})
	a.Because(stored, "", "The first result for % reaches % after %", query.Text, stored.Node, engine.Duration(stored.At-query.At))
}

// hottest returns the key with the most requests among some.
func hottest(requests engine.Moments) (key string) {
	counts := map[string]int{}
	for _, m := range requests {
		k := m.Value.(CacheRequest).Key
		if counts[k]++; counts[k] > counts[key] {
			key = k
		}
	}
	return key
}

func explainScan(a *engine.Answer, load engine.Moment, queries int) {
	hot := hottest(serving.Within(&a.Snapshot, a.Past.Handled(CacheRequest{}), recent))
	evictions := a.Past.Remembered(evicted).From(load)
	items, lost := say.Count(len(evictions), "item", "items"), evictions.First(func(m engine.Moment) bool { return m.Text == hot })
	switch {
	case hot == "":
		return
	case len(evictions) == 0:
		a.Conclude(engine.Good, "Absorbed", "The cache has room for the new keys, and evicts nothing")
	case lost.Happened():
		a.Conclude(engine.Good, "Evicted", "The new reads evict %, including the hot key %", items, hot)
	default:
		a.Conclude(engine.Good, "Absorbed", "The new reads evict %, but not the hot key %", items, hot)
	}
	a.Explain("The database has served % since they began.", say.Count(queries, "query", "queries"))
	a.BecauseOf(load)
	miss, first := a.Past.Remembered(queried).From(load).First(nil), evictions.First(nil)
	a.Because(miss, engine.AtName(database), "Each missing key costs a query, and then takes room in the cache")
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

// explainRefill covers a run whose misses have caused no stampede.
func explainRefill(a *engine.Answer, fault engine.Moment, queries engine.Moments, fetches, total int) {
	waits := a.Past.Remembered(waited).From(fault)
	hot := hottest(serving.Within(&a.Snapshot, a.Past.Handled(CacheRequest{}), recent))
	isHot := func(m engine.Moment) bool { return m.Text == hot }
	first, waiters, count := queries.First(isHot), map[int64]bool{}, 0
	for _, m := range waits {
		if isHot(m) {
			waiters[m.N] = true
		}
	}
	for _, m := range queries {
		if isHot(m) {
			count++
		}
	}
	a.BecauseOf(fault)
	switch {
	case len(waiters) > 0 && first.Happened():
		a.Conclude(engine.Good, "No stampede", "The database gets % for “%”, while % for the lease holder", say.Count(count, "query", "queries"), hot,
			say.Count(len(waiters), "read waits", "reads wait"))
		a.Explain("Only the first miss gets a lease, which is the right to refill the key.")
		a.Because(first, engine.AtName(database), "% misses % first, gets the lease, and queries the database", first.Node, hot)
		a.Because(waits.First(isHot), "", "The lease is taken, so later reads wait instead of querying")
	case fault.Happened() && first.Happened():
		a.Conclude(engine.Good, "Refilled", "Refilling % costs the database %", hot, say.Count(count, "query", "queries"))
		a.Because(first, engine.AtName(database), "% misses %, and queries the database", first.Node, hot)
	default:
		a.Conclude(engine.Good, "Healthy", "% of % needed the database", total, say.Count(fetches, "read has", "reads have"))
		a.Because(queries.First(nil), engine.AtName(database), "A miss costs one query, whose result is then cached")
		becauseHit(a, hot)
		return
	}
	becauseRefilled(a, first)
}
