package sharding

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
)

// Topics of [engine.Out.Remember]. The number is the new map's version.
const (
	memoStarted   = "started"
	memoImported  = "imported" // one key; the text is its source's ID
	memoPublished = "published"
)

// memoServed is the topic for each request that a shard executes. The shard's own count starts again at a restart.
const memoServed = "served"

// hotReads is how often one key must be read to count as hot.
const hotReads = 20

// A census counts the keys and requests of all shards.
type census struct {
	keys, fullest, unavailable, requests int
	busiest                              engine.NodeID
	served                               map[engine.NodeID]int // requests in the whole run
	down                                 []engine.NodeID       // the shards that are not running, or that no request can reach
}

func censusOf(a *engine.Answer) census {
	c := census{served: map[engine.NodeID]int{}}
	for _, m := range a.Past.Remembered(memoServed) {
		c.served[m.Node]++
		c.requests++
	}
	for id, s := range engine.Each[*shard](&a.Global) {
		c.keys, c.fullest = c.keys+len(s.keys), max(c.fullest, len(s.keys))
		if isUnavailable(a, id) {
			c.unavailable, c.down = c.unavailable+len(s.keys), append(c.down, id)
		}
		if c.served[id] > c.served[c.busiest] {
			c.busiest = id
		}
	}
	return c
}

// isUnavailable reports whether a shard is stopped, or cut off from all nodes that route requests. Their own isolation doesn't count.
func isUnavailable(a *engine.Answer, id engine.NodeID) bool {
	role := "router"
	if a.Params.(Params).Via == viaClient {
		role = "client"
	}
	routers := slices.DeleteFunc(a.OfRole(role), func(from engine.NodeID) bool { return cause.Absence(&a.Snapshot, from) != "" })
	return cause.Absence(&a.Snapshot, id) != "" || cause.CutOff(&a.Snapshot, id, routers)
}

// answer says how many keys the last resharding moved, how even the load is, and which keys are unavailable.
func answer(a *engine.Answer) {
	c := censusOf(a)
	service := cause.Service(&a.Snapshot, 2*a.Params.(Params).Retry, func(op engine.Op) bool { return op.Client.Letter() == 'c' && !op.Refused() })
	started := a.Past.Remembered(memoStarted).Last(nil)
	imports := a.Past.Remembered(memoImported).From(started)
	a.Count("Keys moved", "%", len(imports)).Noting("of %", c.keys)
	a.Count("Busiest shard", "%", engine.Sprint("%", percent(int64(c.served[c.busiest]), int64(c.requests)))+"%").Noting("of requests")
	router, unavailable := engine.ID('r', 1), c.unavailable
	noRouter := a.Params.(Params).Via == viaRouter && callers.Unreachable(a, router)
	if noRouter {
		unavailable = c.keys
	}
	a.Count("Keys unavailable", "%", unavailable).When(unavailable > 0, engine.Degraded)
	a.Count("Longest wait", "%", service.Slowest).When(service.Failing, engine.Degraded)

	now := a.Past.Present()
	migrating := started.Happened() && !a.Past.Remembered(memoPublished).From(started).First(nil).Happened()
	hot, multiKey := hotKeyOf(a)
	switch delay := callers.LastDelay(a, a.Params.(Params).Retry, nil); {
	case len(a.Lost) > 0:
		callers.ConcludeLostDisk(a, "shard", "write", "Sharding splits the data, but does not replicate it.")
	case len(a.Stale)+len(a.Violations) > 0:
	case noRouter:
		a.Conclude(engine.Degraded, "No router", "Every request needs the router, and no client can reach it")
		callers.BecauseLastSuccess(a, service.LastSuccess)
		callers.BecauseSent(a, service.Stuck)
		a.Because(now, engine.At(router), "Nothing forwards requests to the shards")
	case c.unavailable > 0:
		explainUnavailable(a, c, service)
	case service.Failing && !service.Stuck.Failed():
		a.Conclude(engine.Degraded, "Blocked", "%'s request gets no response", service.Stuck.Client)
		service.ExplainWait(a)
	case multiKey:
		explainSkewedSum(a)
	case migrating:
		explainResharding(a, c, started, imports)
	case len(c.down) > 0:
		a.Conclude(engine.Degraded, "Empty shard down", "% unavailable, but no key is stored there", prose.NodesThat(c.down, "is", "are"))
		callers.BecauseLastSuccess(a, service.LastSuccess)
		a.Because(now, engine.At(c.down[0]), "A new key that belongs on % would have to wait", c.down[0])
	case callers.AllStopped(a):
		callers.ConcludeIdle(a, service.LastSuccess)
	case !cause.Runs(&a.Snapshot, router):
		a.Conclude(engine.Good, "Direct routing", "Clients know the shard map, so they work without the router")
		a.Because(service.LastSuccess, "", "% gets a response directly from a shard", service.LastSuccess.Node)
		a.Because(now, engine.At(router), "The shard map can't change until the router is back")
	case started.Event > hot.first.Event:
		explainResharding(a, c, started, imports)
	case hot.first.Happened():
		a.Conclude(engine.Good, "Hot key", "Key % drew % reads, and % has served %", hot.key, hot.reads, c.busiest,
			engine.Sprint("%", percent(int64(c.served[c.busiest]), int64(c.requests)))+"% of requests")
		a.Explain("A key lives on one shard under every scheme, so more shards would not spread its load.")
		a.Because(hot.first, "", "% starts reading key %", hot.first.Node, hot.key)
		a.Because(hot.last, "", "% reads the same key again, for a total of % reads", hot.last.Node, hot.reads)
		a.Because(now, engine.At(c.busiest), "% has served % of % requests", c.busiest, c.served[c.busiest], c.requests)
	case delay.Took > 0:
		delay.Conclude(a)
		a.Explain("Every shard is running, and no key is lost.")
	default:
		a.Conclude(engine.Good, "Serving", "Every shard is running, and the fullest has % of %", c.fullest, say.Count(c.keys, "key", "keys"))
		callers.BecauseLastSuccess(a, service.LastSuccess)
		a.Because(now, engine.At(router), "No key has had to move")
	}
	callers.ExplainStopped(a)
}

func explainUnavailable(a *engine.Answer, c census, service cause.Clients) {
	if len(c.down) < len(a.OfRole("shard")) {
		a.Conclude(engine.Degraded, "Partly down", "% of % keys % unavailable until % back", c.unavailable, c.keys,
			[...]string{"is", "are"}[min(c.unavailable-1, 1)], prose.NodesThat(c.down, "is", "are"))
		a.Explain("Sharding splits the data, but does not replicate it. The other keys are not affected.")
	} else {
		a.Conclude(engine.Degraded, "Unavailable", "No request can reach any shard")
	}
	if service.Failing {
		callers.BecauseSent(a, service.Stuck)
	} else {
		callers.BecauseLastSuccess(a, service.LastSuccess)
	}
	a.Because(a.Past.Present(), engine.At(c.down[0]), "No other shard has a copy of %'s keys", c.down[0])
}

func explainResharding(a *engine.Answer, c census, started engine.Moment, imports engine.Moments) {
	published, shards := a.Past.Remembered(memoPublished).From(started).First(nil), len(a.OfRole("shard"))
	receivers := map[engine.NodeID]bool{}
	for _, m := range imports {
		receivers[m.Node] = true
	}
	first := imports.First(nil)
	switch {
	case !published.Happened():
		a.Conclude(engine.Degraded, "Migrating", "The migration is not finished: % of % keys have moved", len(imports), c.keys)
		a.Because(a.Past.Present(), engine.At(started.Node), "The new shard map is not live yet")
	case len(receivers) == 1:
		a.Conclude(engine.Good, "Migrated", "% of % keys moved, all of them to %", len(imports), c.keys, first.Node)
	case len(receivers) > 1:
		a.Conclude(engine.Good, "Reshuffled", "% of % keys moved, to % different shards", len(imports), c.keys, len(receivers))
	default:
		a.Conclude(engine.Good, "Unchanged", "No key had to move")
	}
	added := a.Past.Actions().From(a.Past.Remembered(memoPublished).Before(started).Last(nil)).Before(started).Last(engine.Is("add"))
	if added.Happened() && published.Happened() {
		a.Explain("Ideally, only the new shard's even share moves: 1 key in %, or about %.", shards, (c.keys+shards/2)/shards)
		if a.Params.(Params).By == byRing {
			a.Explain("On a hash ring, it gets the arcs that end at its randomly placed points, which can be more or less.")
		}
		for id, s := range engine.Each[*shard](&a.Global) {
			isNew := id == first.Node && id == a.OfRole("shard")[shards-1] && len(receivers) == 1
			if extra := len(s.keys) - len(imports); isNew && extra > 0 && len(imports) == len(a.Past.Remembered(memoImported)) {
				a.Explain("% also has % that clients added later.", id, say.Count(extra, "key", "keys"))
			}
		}
		a.Because(added, "", "A new shard joins, with no keys")
	}
	a.Because(started, "", "% computes the new shard map, and finds the keys whose owner changes", started.Node)
	a.Because(first, "", "% imports its first key from %", first.Node, first.Text)
	a.Because(published, "", "The migration ends after %, and % publishes map version %", cause.Between(started, published), published.Node, published.N)
}

// explainSkewedSum looks for a sum that differs from its keys' total, which no transfer changes. It draws no conclusion while an
// operation is open, or about sums that a put may have overlapped or followed.
func explainSkewedSum(a *engine.Answer) {
	if totals := a.History.Totals(0); totals.Open+totals.Failed > 0 {
		return
	}
	lastPut := int64(0)
	for op := range a.Recent(a.History.Count()) {
		if _, ok := op.In.(Put); ok {
			lastPut = max(lastPut, op.Return)
		}
	}
	totals := map[string]int{}
	for _, s := range engine.Each[*shard](&a.Global) {
		for _, k := range s.keys {
			group, _, _ := strings.Cut(k.Key, "/")
			value, _ := strconv.Atoi(k.Value)
			totals[group] += value
		}
	}
	for op := range a.Recent(a.History.Count()) {
		sum, _ := op.In.(Sum)
		if got, ok := op.Out.(Total); ok && op.Call > lastPut && !strings.Contains(sum.Group, "/") && got.Sum != totals[sum.Group] {
			a.Conclude(engine.Degraded, "Read skew", "%'s sum returned %, but the keys add up to %", op.Client, got.Sum, totals[sum.Group])
			a.Explain("The sum saw one half of a transfer and not the other.")
			returned := a.Past.Returned(op.ID)
			transfer := a.Past.Handled(Transfer{}).Before(returned).Last(nil)
			a.Because(transfer, "", "% starts a transfer between two keys", transfer.Node)
			a.Because(a.Past.Called(op.ID), "", "% starts a sum, which reads each shard separately", op.Client)
			a.Because(returned, "", "% gets the total %", op.Client, got.Sum)
			return
		}
	}
}

// A hotKey is the most read key, if it was read often enough.
type hotKey struct {
	key         string
	reads       int
	first, last engine.Moment
}

// hotKeyOf returns the hot key, or the zero value, and whether any operation spans several keys.
func hotKeyOf(a *engine.Answer) (hot hotKey, multiKey bool) {
	keys, count := map[string]hotKey{}, a.History.Count()
	for id := engine.OpID(1); int(id) <= count; id++ {
		switch in := a.History.Op(id).In.(type) {
		case Sum, Transfer:
			multiKey = true
		case Get:
			k := keys[in.Key]
			if k.reads++; k.reads == 1 {
				k.key, k.first = in.Key, a.Past.Called(id)
			}
			k.last = a.Past.Called(id)
			if keys[in.Key] = k; k.reads >= hotReads && k.reads > hot.reads {
				hot = k
			}
		}
	}
	return hot, multiKey
}
