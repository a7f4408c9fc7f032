package memcached

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// answer says how much load the cache has let through to the database, and why.
func answer(a *engine.Answer) {
	s, p := &a.Snapshot, a.Params.(Params)
	all, outages := a.Past.Remembered(queried), outagesOf(s)
	misses := missesOf(s) // the reads that bypass a server overlap too, but they are no stampede
	largest, ongoing := largestHerd(s, misses)
	shown, lately := largest, ongoing
	if len(outages) > 0 && !ongoing {
		shown, lately = largestHerd(s, all)
	}
	reads := serving.Measure(s, engine.Moment{}, serving.Window+3*p.Recompute.Draw(new(engine.Rand))+2*p.Timeout, serving.Of[Fetch])
	abandoned := abandonedLease(s)

	a.Count("Hit rate", "%", hitRate(s)).Noting("last 5 s").When(len(outages) > 0, engine.Degraded)
	a.Count("Database queries", "%", len(serving.Within(s, all, recent))).Noting("last 5 s").When(len(outages) > 0 || ongoing, engine.Degraded)
	if c := a.Count("Queries for one miss", "%", shown.size).When(lately, engine.Degraded); shown.size > 1 {
		c.Noting("for %", shown.first.Text)
	}
	a.Count("Evictions", "%", len(a.Past.Remembered(evicted)))
	a.Count("Slowest fetch", "%", reads.Slowest)

	switch {
	case len(reads.Clients) == 0: // the commands of a lock or a counter: only the application knows what they should return
		return
	case len(outages) > 0:
		explainOutage(a, outages)
		if ongoing {
			a.Label = "Outage and stampede"
			a.Explain("There has also been a stampede: % reads missed “%”, and each sent the same query.", largest.size, largest.first.Text)
		}
	case abandoned.Happened():
		explainAbandoned(a, abandoned)
	case ongoing:
		explainStampede(a, largest, engine.Degraded, "Stampede")
	case reads.Failing() && reads.Overdue > 0:
		a.Conclude(engine.Degraded, "Slow misses", "% far longer than a database query should take", say.Count(reads.Overdue, "read has waited", "reads have waited"))
		reads.BecauseOverdue(a)
	case !serving.ConcludeStopped(a, reads.LastSuccess):
		explainCalm(a, misses, largest, &reads)
	}
	reads.SummarizeAs(a, "read", "reads")
}

// largestHerd returns the largest recent stampede among some queries, and true, or else their largest herd.
func largestHerd(s *engine.Snapshot, queries engine.Moments) (h herd, ongoing bool) {
	var newest herd
	largest := herdsOf(s, queries, func(h herd) {
		if s.Since(h.last) < recent && h.size > newest.size {
			newest = h
		}
	})
	if newest.size >= stampedeSize {
		return newest, true
	}
	return largest, false
}

// missesOf returns the queries that were sent because a server did not have a key.
func missesOf(s *engine.Snapshot) engine.Moments {
	bypasses := s.Past.Remembered(bypassed)
	return slices.DeleteFunc(slices.Clone(s.Past.Remembered(queried)), func(q engine.Moment) bool {
		return bypasses.From(q).First(nil).Event == q.Event
	})
}

func serverOf(bypass engine.Moment) engine.NodeID { return engine.ID('n', int(bypass.N)) }

// An outage is a server that gives some clients no response.
type outage struct {
	server engine.NodeID
	client engine.NodeID // the first of those clients
	all    bool          // no client gets one
}

func outagesOf(s *engine.Snapshot) (outages []outage) {
	clients := s.OfRole("client")
	for _, server := range s.OfRole("server") {
		all := serving.Barrier(s, clients, []engine.NodeID{server}) != ""
		i := slices.IndexFunc(clients, func(c engine.NodeID) bool { return all || cause.Runs(s, c) && serving.Obstacle(s, c, server) != "" })
		if i >= 0 {
			outages = append(outages, outage{server, clients[i], all})
		}
	}
	return outages
}

// explainOutage follows the reads of the first server. The label counts the servers, since each may have a fault to be named.
func explainOutage(a *engine.Answer, outages []outage) {
	o, label := outages[0], "Cache down"
	if i := slices.IndexFunc(outages, func(o outage) bool { return o.all }); i >= 0 {
		o = outages[i]
	} else {
		label = "Client cut off"
	}
	var servers []engine.NodeID // that fail the same clients
	for _, other := range outages {
		if other.all == o.all && other.client == o.client {
			servers = append(servers, other.server)
		}
	}
	keys, reads := " of "+o.server.String()+"'s keys", "Every read"
	if len(servers) > 1 {
		keys, label = engine.Sprint(" of % servers' keys", len(servers)), engine.Sprint("% servers bypassed", len(servers))
	}
	if len(servers) == len(a.OfRole("server")) {
		keys = ""
	}
	if !o.all {
		reads += " by " + o.client.String()
	}
	a.Conclude(engine.Degraded, label, "% now has to go to the database", reads+keys)
	since := cause.FellSilent(a.Past, o.client, o.server, a.Past.Present())
	bypasses := bypassesOf(a.Past.Remembered(bypassed), o.server).From(since)
	a.Explain("Clients don't move keys to another server.")
	if len(bypasses) > 0 {
		a.Explain("In this outage, % bypassed %.", say.Count(len(bypasses), "read has", "reads have"), o.server)
	}
	becauseBypassed(a, bypasses, since)
	a.Because(a.Past.Present(), engine.AtName(database), "Nothing caches such a result, so the next read queries again")
}

func bypassesOf(bypasses engine.Moments, server engine.NodeID) engine.Moments {
	return slices.DeleteFunc(slices.Clone(bypasses), func(m engine.Moment) bool { return serverOf(m) != server })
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

// becauseBypassed tells one of the reads that a fault made bypass a server. It prefers one that was sent after the fault,
// because another fault may have dropped an earlier one.
func becauseBypassed(a *engine.Answer, bypasses engine.Moments, fault engine.Moment) {
	timedOut := fault.At + engine.Time(a.Params.(Params).Timeout)
	first := bypasses.First(func(m engine.Moment) bool { return m.At >= timedOut })
	if !first.Happened() {
		first = bypasses.First(nil)
	}
	a.Because(first, "", "% gets no response from %, so it asks the database for %", first.Node, serverOf(first), first.Text)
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
	for id, c := range engine.Each[*client](s.Running) {
		for _, f := range c.fetches { // order: any holder will do
			if f.Key == poll.Text && f.Lease != 0 && cause.Runs(s, id) {
				return engine.Moment{}
			}
		}
	}
	return waits.First(func(m engine.Moment) bool {
		op := s.History.Op(engine.OpID(m.N))
		return m.Text == poll.Text && s.Since(m) >= patience && !op.Acknowledged() && !cause.Abandoned(s, op)
	})
}

func explainAbandoned(a *engine.Answer, wait engine.Moment) {
	a.Conclude(engine.Degraded, "Lease abandoned", "Reads of “%” wait for a lease that no client is using", wait.Text)
	a.Explain("Its holder has not stored a value. The lease expires % after it was granted.", a.Params.(Params).LeaseTTL)
	a.Because(wait, "", "The lease for % is taken, so % waits instead of querying", wait.Text, wait.Node)
	a.Because(a.Past.Present(), engine.AtName(database), "No query for % is running, so nothing refills the key", wait.Text)
}

func explainStampede(a *engine.Answer, h herd, verdict engine.Verdict, label string) {
	key := h.first.Text
	a.Conclude(verdict, label, "% reads miss the key “%”, and each sends the database the same query", h.size, key)
	if verdict == engine.Good {
		a.Title = engine.Sprint("% reads missed the key “%”, and each sent the database the same query", h.size, key)
	}
	a.Explain("This is a cache stampede, or thundering herd. One query would have been enough.")
	a.Because(h.first, "", "% misses %, and queries the database", h.first.Node, key)
	a.Because(h.last, engine.AtName(database), "The key is still missing, so % more reads repeat that query", h.size-1)
	becauseRefilled(a, h.first)
}

func becauseRefilled(a *engine.Answer, query engine.Moment) {
	stored := a.Past.Handled(CacheRequest{}).From(query).First(func(m engine.Moment) bool {
		r := m.Value.(CacheRequest)
		return r.Key == query.Text && r.Value != ""
	})
	a.Because(stored, "", "The first result for % reaches % after %", query.Text, stored.Node, engine.Duration(stored.At-query.At))
}
