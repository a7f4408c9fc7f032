package edit

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// declaredTables lists the tables of a SQL part, with their types.
func (d *document) declaredTables(p *plan.Part) []string {
	if p.Kind.Transaction == nil {
		return nil
	}
	fields, _ := engine.Describe(d.plan.Settings.Params[p.Index])
	return strings.Split(fields[engine.FieldIndex(fields, "tables")].Value, ",")
}

// tables lists the tables of a SQL part.
func (d *document) tables(p *plan.Part) []string { return tableNames(d.declaredTables(p)) }

func tableNames(declared []string) (names []string) {
	for _, table := range declared {
		name, _, _ := strings.Cut(table, ":")
		names = append(names, name)
	}
	return names
}

// call fills in a template's command, and returns the statement.
func (d *document) call(p *plan.Part, command, key string) string {
	if strings.Contains(command, "TABLE") && p.Kind.Transaction != nil {
		command = strings.ReplaceAll(command, "TABLE", d.tables(p)[0])
	}
	return "call " + p.Name + " " + strings.ReplaceAll(command, "KEY", key)
}

// gives matches the calls to a part that are like a template's command: they have its verb, and their SQL starts as its SQL does.
func (d *document) gives(p *plan.Part, command string) func(*plan.Step) bool {
	words, _ := engine.Words(d.call(p, command, "KEY"))
	return func(s *plan.Step) bool {
		if s.Verb != design.Call || s.Part != p || command == "" || s.Command[0].Value != words[2].Value {
			return false
		}
		if words[2].Value != "sql" {
			return true
		}
		start, _, _ := strings.Cut(words[3].Value, "KEY")
		return strings.HasPrefix(s.Command[1].Value, start)
	}
}

// keyOf returns the key that a write has.
func keyOf(s *plan.Step) string {
	if s.Command[0].Value != "sql" {
		return option(s.Command, "key")
	}
	_, rest, _ := strings.Cut(s.Command[1].Value, "'")
	key, _, _ := strings.Cut(rest, "'")
	return key
}

// offerCalls offers the ways in which a handler can use a part.
func (at site) offerCalls(p *plan.Part) {
	t, name, rank := templateOf(p.Kind), p.Name, usual
	if at.leaf() && at.h != nil {
		rank = needed
	}
	lacks := func(command string) bool { return find(at.h, at.d.gives(p, command)) == nil }
	if at.d.isSagaLog(p) {
		return
	}
	at.offerSaga(name)
	if at.h == nil || !at.d.ownsSaga(at.h) {
		defer at.offerTwoPhase(p)
	}
	switch {
	case t.role == breakerRole:
		at.offerGuards(p)
	case at.s.Visitors:
	case t.role == queueRole && lacks(t.write) && (at.h == nil || at.h.Part != p):
		help := "It responds once the queue has acknowledged the record."
		if at.key() == drawnKey && !carriesKeys(p) {
			help += " The job has the request's ID, but not its key."
		}
		at.offerPattern(p, "send", help, rank, at.write(false, at.statement(p, "send")))
	case t.role == storeRole:
		if at.likelyReads() {
			at.offerLookups(p)
		}
		at.offerWrites(p, rank)
		at.offerCounters(p)
		at.offerReservation(p)
		at.offerOutbox(p)
		at.offerRead(p, unusual)
		at.offerList(p, unusual)
	case t.role == coordinatorRole:
		at.offerCoordination(p)
	case t.role == cacheRole:
		if at.likelyReads() {
			at.offerCount(p, needed)
		}
		at.offerCache(p)
		at.offerCounters(p)
	case t.role == providerRole && lacks("charge"):
		at.offerPattern(p, "charge", "Without an idempotency key, a repeated call charges again.", rank,
			at.write(false, at.statement(p, "charge")))
		at.offerPattern(p, "charge-once", "A repeated call returns the first call's result.", rank,
			at.write(false, at.statement(p, "charge-once")))
	}
}

func (at site) offerSingleFlight(store *plan.Part, read *plan.Step) {
	if path := around(at.h.Body, read); wrapper(path, design.SingleFlight) == nil && wrapper(path, design.Transaction) == nil {
		at.offer(store.Name, "single-flight", "% coalesces its reads of "+store.Name, "Concurrent requests for one key share a single read (single-flight).",
			unusual, func() { at.d.wrap(at.s, read, read, []string{string(design.SingleFlight)}) })
	}
}

// offerFallbackCounter offers a cache as the else of a rate limit that fails open.
func (at site) offerFallbackCounter(cache *plan.Part) {
	try := find(at.h, func(s *plan.Step) bool {
		return s.Verb == design.Try && s.Else == nil && len(s.Body) == 1 && s.Body[0].Verb == design.Call && at.d.gives(s.Body[0].Part, "incr")(s.Body[0])
	})
	if try == nil {
		return
	}
	first := try.Body[0]
	at.offer(cache.Name, "fallback with="+first.Part.Name, "% counts in "+cache.Name+" while "+first.Part.Name+" is down", "The rate limit then fails open only if both are down.",
		needed, func() {
			indent, count := at.d.indent(at.d.declared(try.Line)), "call "+cache.Name
			for _, w := range first.Command {
				count += " " + w.String()
			}
			at.d.insert(at.d.declared(first.LastLine), append([]string{indent + "else"}, at.d.styled(at.s, indent+step, block("try", count))...)...)
		})
}

func (at site) offerGuards(breaker *plan.Part) {
	if at.h == nil || at.s.Visitors {
		return
	}
	walk(at.h.Body, func(s *plan.Step) {
		path := around(at.h.Body, s)
		if s.Verb != design.Call && s.Verb != design.Ask || at.d.isSagaLog(s.Part) || compensates(s) || wrapper(path, design.Guard) != nil || wrapper(path, design.Transaction) != nil {
			return
		}
		at.offer(breaker.Name, "guard with="+s.Target.Value, "Guard %'s call to "+s.Target.Value+" with "+breaker.Name, "While the circuit is open, the call fails at once.",
			usual, func() { at.d.wrap(at.s, s, s, []string{"guard " + breaker.Name}) })
	})
}

func (at site) offerCache(cache *plan.Part) {
	lacks := func(command string) bool { return find(at.h, at.d.gives(cache, command)) == nil }
	for _, store := range at.d.plan.Parts {
		t := templateOf(store.Kind)
		if t.role != storeRole || !lacks("get") || at.d.isSagaLog(store) || at.checks() {
			continue
		}
		how := "cache-aside with=" + store.Name
		lookUp := append(block("try", at.statement(cache, how)), "missing")
		fill := append([]string{"missing", "else"}, indented(at.statement(cache, "fill with="+store.Name))...)
		load := "read"
		if t.list != "" && at.d.onlyAdds(store) {
			load = "list"
		}
		apply := at.write(false, slices.Concat(lookUp, indented(at.statement(store, load)), indented(fill...))...)
		rank := usual
		if read := at.readOf(store); read != nil {
			if !slices.ContainsFunc(at.d.plan.Steps, targets(cache.Name)) {
				rank = needed
			}
			path := around(at.h.Body, read)
			if i := slices.Index(path, at.d.sagaTry(at.h)); i > 0 { // a cache hit must not skip the saga's other steps
				if at.d.retriesJob(path[i]) {
					i--
				}
				path = path[:max(1, i)]
			}
			apply = func() { at.d.wrap(at.s, path[len(path)-1], path[len(path)-1], lookUp, fill...) }
		}
		at.offerPattern(cache, how, "Cache-aside: on a miss it reads the database, and keeps the value for 20 s.", rank, apply)
	}
	writes := find(at.h, func(s *plan.Step) bool {
		return s.Verb == design.Call && templateOf(s.Part.Kind).role == storeRole && at.d.effectOf(s).read != ""
	})
	if writes != nil && lacks("delete") {
		rank := unusual
		if slices.ContainsFunc(at.d.plan.Steps, at.d.is(cache, lookUpCommand, "")) {
			rank = usual
		}
		at.offerPattern(cache, "invalidate",
			"The next cached read then gets the new value from the database. It goes on if the cache is down.", rank,
			at.write(false, block("try", at.statement(cache, "invalidate"))...))
	}
	add, _ := at.d.counting(cache)
	limits := func(s *plan.Step) bool {
		return at.d.gives(cache, "incr")(s) && !at.d.is(cache, add, totalKey)(s) && !at.d.is(cache, add, ownID)(s)
	}
	if find(at.h, limits) == nil {
		at.offerFallbackCounter(cache)
		at.offerPattern(cache, "rate-limit", "It allows 10 requests a second for each key, and all of them while the cache is down.", usual,
			at.write(true, slices.Concat(block("try", at.statement(cache, "rate-limit")), block("above 10", "fail"))...))
	}
	if lacks("add") {
		at.offerPattern(cache, "lock",
			"Only the first request for a key goes on, until the lock expires after 30 s or the cache forgets it.", usual,
			at.write(true, at.statement(cache, "lock")))
	}
}

// offerOutbox offers to replace a write and a send with one transaction, and a relay that sends later.
func (at site) offerOutbox(db *plan.Part) {
	d, write := at.d, at.d.pattern(db, "outbox").command
	inTransaction := func(s *plan.Step) bool { return s.Verb == design.Transaction }
	if tables := d.tables(db); len(tables) < 2 || !slices.Contains(tables[1:], "outbox") || find(at.h, inTransaction) != nil {
		return
	}
	replaced := d.gives(db, write)
	if written, w := at.ownWrite(db); written != nil {
		write, replaced = w.command, func(s *plan.Step) bool { return s == written }
	}
	for _, queue := range d.plan.Parts {
		t := templateOf(queue.Kind)
		if t.role != queueRole || at.h != nil && at.h.Part == queue {
			continue
		}
		at.offer(db.Name, "outbox with="+queue.Name, d.pattern(db, "outbox").title()+" for "+queue.Name,
			"One transaction stores the request and its event. A new service, the relay, sends each event at least once.", unusual, func() {
				if at.h != nil {
					d.prune(at.h.Body, func(s *plan.Step) bool { return replaced(s) || d.gives(queue, t.write)(s) })
				}
				event := block("above 0", at.statement(db, "add-event"))
				at.write(false, block("transaction "+db.Name, append([]string{d.call(db, write, at.key())}, event...)...)...)()
				send := block("each 100 as=event", at.statement(queue, "send-event"), at.statement(db, "delete-event"))
				poll := block("every 100ms", append([]string{at.statement(db, "poll-events")}, send...)...)
				d.insert(d.declared(d.plan.Design.Lines), block("service "+d.freeName("relay"), poll...)...)
			})
	}
}
