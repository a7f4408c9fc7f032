package edit

import (
	"slices"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// A key's total doesn't show which requests it has counted. So each request also gets a counter of its own, which the audit reads.
const (
	countersTable = "counters"
	totalKey      = "total-$key"
	// roomForCounters keeps a cache from evicting the requests' own counters, which would look like a loss.
	roomForCounters = "20000"

	onlyInMemory = " The counts are only in memory."

	markSQL = `sql "INSERT INTO counters VALUES ('$id', 1) ON CONFLICT DO NOTHING"`
)

// counting returns a part's commands that add 1 to the counter KEY and that read it, or "" if it has no counters.
func (d *document) counting(p *plan.Part) (add, read string) {
	switch {
	case templateOf(p.Kind).role == cacheRole:
		return "incr key=KEY", "get key=KEY"
	case d.tables(p) != nil && slices.Contains(d.declaredTables(p), countersTable+":integer"):
		return `sql "INSERT INTO counters VALUES ('KEY', 1) ON CONFLICT (id) DO UPDATE SET value = counters.value + 1"`,
			"select key=KEY table=" + countersTable
	}
	return "", ""
}

// is matches the calls that are exactly a command for a key.
func (d *document) is(p *plan.Part, command, key string) func(*plan.Step) bool {
	return func(s *plan.Step) bool {
		return s.Verb == design.Call && s.Part == p && d.code(d.declared(s.Line)) == d.call(p, command, key)
	}
}

// tallyOf returns the read of a request's own counter, if a call increments that. Otherwise it returns "".
func (d *document) tallyOf(s *plan.Step) string {
	add, read := d.counting(s.Part)
	counts := add != "" && slices.ContainsFunc(d.plan.Steps, d.is(s.Part, add, totalKey))
	if counts && (d.is(s.Part, add, ownID)(s) || d.is(s.Part, markSQL, "")(s)) {
		return d.call(s.Part, read, ownID)
	}
	return ""
}

// offerCount offers to read the key's total, if any handler counts in a part.
func (at site) offerCount(p *plan.Part, rank int) {
	d := at.d
	add, read := d.counting(p)
	if add != "" && slices.ContainsFunc(d.plan.Steps, d.is(p, add, totalKey)) && find(at.h, d.is(p, read, totalKey)) == nil {
		at.offerPattern(p, "read-count", "It looks up the key's total.", rank, at.write(false, at.statement(p, "read-count")))
	}
}

// waysToCount lists the ways in which a part can count. A cache has no transactions, and so can't count once.
func (d *document) waysToCount(p *plan.Part) []way {
	const help = "It adds 1 to the key's total, as for likes or views. A request that is retried or redelivered counts again."
	add, _ := d.counting(p)
	if add == "" {
		return nil
	}
	each := way{d.pattern(p, "count"), help}
	if d.tables(p) == nil {
		each.help += onlyInMemory
		return []way{each}
	}
	return []way{each, {d.pattern(p, "count-once"),
		"One transaction records the request's ID, and adds 1 to the key's total only if that ID is new."}}
}

// countSteps returns the two statements with which a transaction counts.
func (d *document) countSteps(p *plan.Part, w way) []string {
	add, _ := d.counting(p)
	own, total := d.call(p, w.command, ownID), d.call(p, add, totalKey)
	if w.command == markSQL {
		return append([]string{own}, block("above 0", total)...)
	}
	return []string{own, total}
}

// A count is the canvas's two statements in a transaction, which may have others, such as a fence.
type count struct {
	way
	transaction, first, last *plan.Step
}

// ownCount returns the handler's count in a SQL database, if the canvas could have written it.
func (at site) ownCount(p *plan.Part) (found *count) {
	if at.h == nil {
		return nil
	}
	walk(at.h.Body, func(t *plan.Step) {
		for i := 1; t.Verb == design.Transaction && i < len(t.Body); i++ {
			first, last := t.Body[i-1], t.Body[i]
			for _, w := range at.d.waysToCount(p) {
				if found == nil && sameCode(at.d.statements(first.Line, last.LastLine), at.d.countSteps(p, w)) {
					found = &count{w, t, first, last}
				}
			}
		}
	})
	return found
}

// offerCounters offers each way to count in a part. If the handler has one, another takes its place.
func (at site) offerCounters(p *plan.Part) {
	d := at.d
	add, _ := d.counting(p)
	if add == "" {
		return
	}
	if find(at.h, d.is(p, add, totalKey)) != nil {
		at.offerInsteadOfCount(p)
		return
	}
	at.offerCount(p, usual)
	if d.tables(p) == nil {
		w := d.waysToCount(p)[0]
		at.offer(p.Name, w.how, w.title(), w.help, unusual, func() {
			if line := d.partLine(p); option(d.words(line), "capacity") == "" {
				d.setOption(line, engine.Field{Name: "capacity"}, roomForCounters)
			}
			at.write(false, at.statement(p, "count"), at.statement(p, "tally"))()
		})
		return
	}
	written, _ := at.ownWrite(p)
	for _, w := range d.waysToCount(p) {
		transaction := block("transaction "+p.Name, d.countSteps(p, w)...)
		if written == nil {
			at.offer(p.Name, w.how, w.title(), w.help, usual, at.write(false, transaction...))
			continue
		}
		at.offer(p.Name, w.how, also(w.title()), w.help, usual, at.write(false, transaction...))
		if wrapper(around(at.h.Body, written), design.Transaction) != nil { // transactions don't nest
			continue
		}
		at.offer(p.Name, w.how+instead, w.title()+instead, w.help, unusual, func() {
			if at.checks() { // nothing would write the key that it reads
				d.prune(at.h.Body, d.withChecks(at.h, d.is(p, templateOf(p.Kind).read, drawnKey)))
			}
			d.replaceSteps(at.s, written, written, transaction)
		})
	}
}

// offerInsteadOfCount offers the other way to count, and the ways to write unless the handler has one of those too.
func (at site) offerInsteadOfCount(p *plan.Part) {
	d, c := at.d, at.ownCount(p)
	if c == nil {
		return
	}
	for _, w := range d.waysToCount(p) {
		if w.how != c.how {
			at.offer(p.Name, w.how, w.title()+instead, w.help, usual, func() { d.replaceSteps(at.s, c.first, c.last, d.countSteps(p, w)) })
		}
	}
	if written, _ := at.ownWrite(p); written != nil {
		return
	}
	first, last := c.first, c.last
	if isLocalTransaction(c.transaction) && len(c.transaction.Body) == 2 {
		first, last = c.transaction, c.transaction
	}
	for _, w := range at.waysToWrite(p) {
		at.offer(p.Name, w.how+instead, w.title()+instead, w.help, unusual, func() {
			d.replaceSteps(at.s, first, last, []string{d.call(p, w.command, at.key())})
		})
	}
}
