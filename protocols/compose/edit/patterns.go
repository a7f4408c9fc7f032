package edit

import (
	"strings"

	"quorumlab/protocols/compose/internal/plan"
)

// A pattern is a call that the canvas can write, with the words for it. The text is the canvas's only state, so nothing records
// which offer wrote a line. Instead the offer writes the line from a pattern, and the arrow finds the pattern that the line matches.
//
// For example, a cache's pattern "invalidate" has the command `delete key=$key`. Its offer is titled "api removes the key from cache
// after it writes", and adds `call cache delete key=$key`. An arrow with that line gets the same title, whoever wrote the line. If
// the reader changes the key, no pattern matches, and the title is "api calls cache: delete".
type pattern struct {
	how     string // its name among the part's patterns, and in the gesture that writes it, if it is that gesture's main call
	phrase  string // follows the service's name in titles
	label   string // for the arrow; "" if the command's first word says enough
	command string // as in a template; "" if the part lacks it, or if the statements depend on the design, as a saga's do
	key     string // what KEY in the command stands for

	when condition // if set, a call matches only where this holds too
	like condition // if set, it recognizes the call, which then need not be exactly the command
}

// A condition is about a call in a handler.
type condition func(at site, call *plan.Step) bool

// requestKey is the key of a pattern that is written with the handler's key, and recognized with either [ownID] or [drawnKey].
const requestKey = "the request's key"

// patterns returns the table for a part. A call has the first pattern that it matches.
func (d *document) patterns(p *plan.Part) []pattern {
	if d.patternsOf == nil {
		d.patternsOf = map[*plan.Part][]pattern{}
	}
	if d.patternsOf[p] == nil {
		d.patternsOf[p] = d.newPatterns(p)
	}
	return d.patternsOf[p]
}

func (d *document) newPatterns(p *plan.Part) []pattern {
	t := templateOf(p.Kind)
	saga := []pattern{
		{phrase: "keeps its saga log in " + p.Name, like: site.logsSaga},
		{phrase: "compensates unfinished sagas in " + p.Name, like: site.recoversSaga},
	}
	refund := pattern{phrase: "refunds the charge if a later step fails", like: site.undoes}
	switch t.role {
	case storeRole:
		return append(saga, d.storePatterns(p)...)
	case cacheRole:
		return append(saga, d.cachePatterns(p)...)
	case queueRole:
		sendEvent := strings.ReplaceAll(t.write, ownID, "$event")
		return append(saga,
			pattern{how: "send", phrase: "sends each request to " + p.Name, command: t.write, key: requestKey},
			pattern{how: "send-event", phrase: "sends each event to " + p.Name, command: sendEvent, key: "$event"})
	case providerRole:
		const charge = "charge order=$id amount=100"
		return append(saga,
			pattern{how: "charge", phrase: "charges at " + p.Name, command: charge},
			pattern{how: "charge-once", phrase: "charges at " + p.Name + " with an idempotency key",
				command: charge + " " + idempotencyKey + "=$id"},
			refund)
	case coordinatorRole:
		return append(saga,
			pattern{how: "lock", phrase: "takes a lock in " + p.Name, command: "lock name=KEY", like: acquiresBy("lock")},
			pattern{how: "leader", phrase: "runs only on the leader elected in " + p.Name, command: "campaign name=KEY",
				like: acquiresBy("campaign")})
	}
	return saga
}

func (d *document) storePatterns(p *plan.Part) []pattern {
	t, db := templateOf(p.Kind), p.Name
	add, readCount := d.counting(p)
	checks, outbox := "checks that the key is free in "+db+", then writes it", "writes to "+db+", with an outbox"
	empties, reserves := "empties the outbox in "+db, "reserves stock in "+db
	return []pattern{
		{how: "count", phrase: "counts each request in " + db, label: "count", command: add, like: inCount("count")},
		{how: "count-once", phrase: "counts each request once in " + db, label: "count once", command: markSQL,
			like: inCount("count-once")},
		{how: "read-count", phrase: "reads the key's count from " + db, label: "read count", command: readCount, key: totalKey},

		{how: "check", phrase: checks, label: "check", command: t.read, key: drawnKey, when: site.refusesTakenKey},
		{how: "checked-write", phrase: checks, command: t.write, key: requestKey, when: site.checksStore},

		{how: "outbox", phrase: outbox, command: t.write, key: requestKey, when: alongside("add-event")},
		{how: "add-event", phrase: outbox, label: "outbox", command: `sql "INSERT INTO outbox VALUES ('$id', 'new')"`},
		{how: "poll-events", phrase: empties, command: `sql "SELECT id FROM outbox LIMIT 100"`},
		{how: "delete-event", phrase: empties, command: `sql "DELETE FROM outbox WHERE id = '$event'"`},

		{how: "read", phrase: "reads from " + db, command: t.read, key: drawnKey},
		{how: "list", phrase: "lists the key's rows in " + db, label: "list", command: t.list},

		{how: "reserve", phrase: reserves, command: `sql "` + reserveSQL + `"`, like: anywhere(runsSQL(reserveSQL))},
		{how: "take-stock", phrase: reserves, command: `sql "` + takeSQL + `"`, like: anywhere(runsSQL(takeSQL))},
		{phrase: "fences its writes to " + db + " with the lock's token", label: "fence", like: anywhere(isFence)},
		{phrase: "undoes the write if any step fails", like: site.undoes},

		{how: "write", phrase: "writes each request to " + db, command: t.write, key: requestKey},
		{how: "claim", phrase: "claims each request's key in " + db, label: "claim", command: t.claim, key: requestKey},
		{how: "overwrite", phrase: "overwrites the key's value in " + db, label: "overwrite", command: t.overwrite, key: requestKey},
		{how: "append", phrase: "adds a row for each request to " + db, label: "add row", command: t.add, key: requestKey},
	}
}

func (d *document) cachePatterns(p *plan.Part) []pattern {
	add, readCount := d.counting(p)
	cache, counts := p.Name, "counts each request in "+p.Name
	all := []pattern{
		{how: "count", phrase: counts, label: "count", command: add, key: totalKey},
		{how: "tally", phrase: counts, label: "count", command: add, key: ownID, when: site.tallies},
		{how: "read-count", phrase: "reads the key's count from " + cache, label: "read count", command: readCount, key: totalKey},
		{how: "lock", phrase: "takes a lock in " + cache, label: "lock", command: templateOf(p.Kind).lock, key: requestKey},
		{how: "rate-limit", phrase: "limits the rate with " + cache, command: "incr key=rate-$key ttl=1s"},
		{how: "invalidate", phrase: "removes the key from " + cache + " after it writes", command: "delete key=$key"},
	}
	for _, store := range d.plan.Parts {
		if templateOf(store.Kind).role == storeRole {
			caches := "caches reads of " + store.Name + " in " + cache
			all = append(all,
				pattern{how: "cache-aside with=" + store.Name, phrase: caches, command: lookUpCommand, when: cachesReadsOf(store)},
				pattern{how: "fill with=" + store.Name, phrase: caches, command: fillCommand, when: cachesReadsOf(store)})
		}
	}
	return all
}

// The two commands of cache-aside.
const (
	lookUpCommand = "get key=$key"
	fillCommand   = "set key=$key value=$it ttl=20s noreply=true" // a failed set would clear $it
)

// pattern returns the part's pattern with a name.
func (d *document) pattern(p *plan.Part, how string) pattern {
	for _, row := range d.patterns(p) {
		if row.how == how {
			return row
		}
	}
	panic(p.Name + " has no pattern " + how)
}

// title is that of the pattern's offer, in which % stands for the service.
func (row pattern) title() string { return "% " + row.phrase }

// statement writes the call of one of the part's patterns.
func (at site) statement(p *plan.Part, how string) string {
	row := at.d.pattern(p, how)
	if row.key == requestKey {
		return at.d.call(p, row.command, at.key())
	}
	return at.d.call(p, row.command, row.key)
}

// offerPattern adds the offer that has a pattern's name and title.
func (at site) offerPattern(p *plan.Part, how, help string, rank int, apply func()) {
	at.offer(p.Name, how, at.d.pattern(p, how).title(), help, rank, apply)
}

// matches reports whether a call is an instance of a pattern of its part.
func (at site) matches(row pattern, call *plan.Step) bool {
	is := func(key string) bool { return at.d.is(call.Part, row.command, key)(call) }
	var found bool
	switch {
	case row.like != nil:
		found = row.like(at, call)
	case row.key == requestKey:
		found = is(ownID) || is(drawnKey)
	default:
		found = is(row.key)
	}
	return found && (row.when == nil || row.when(at, call))
}
