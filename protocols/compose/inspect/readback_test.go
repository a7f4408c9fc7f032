package inspect_test

import (
	"flag"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/compose/inspect"
	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

var designCount = flag.Int("readback", 16, "number of designs that the read-back test generates")

// A readBack is what clients know of a run: their history, and what another client then reads from the store. It uses nothing of the
// verdict.
type readBack struct {
	*design
	visits map[string][]*sim.Op // by route
	byID   map[string]*sim.Op
	rows   map[string]string // by key; a key is missing if its read failed
	byKey  map[string][]*sim.Op
}

func idOf(o *sim.Op) string { return machine.RequestID(o.ID) }

func readBackOf(d *design, ops []sim.Op) *readBack {
	r := &readBack{design: d, visits: map[string][]*sim.Op{}, byID: map[string]*sim.Op{}, rows: map[string]string{}, byKey: map[string][]*sim.Op{}}
	for i := range ops {
		o := &ops[i]
		visit, _ := o.In.(machine.Visit)
		confirmed, ok := o.Out.(machine.Confirmed)
		switch {
		case visit.Route == "book" || visit.Route == "look":
			r.visits[visit.Route], r.byID[idOf(o)] = append(r.visits[visit.Route], o), o
			if ok && visit.Route == "book" {
				r.byKey[confirmed.Key] = append(r.byKey[confirmed.Key], o)
			}
		case ok:
			r.rows[visit.Route] = confirmed.Value
		}
	}
	return r
}

// A claim is a verdict, with its counts by request.
type claim struct {
	*inspect.Verdict
	counts map[string]inspect.Count
}

func (c claim) has(id string, names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return slices.Contains(c.counts[name].IDs, id) })
}

func verdictOf(t *testing.T, text string) (claim, []sim.Op) {
	script, err := scenario.Parse(text, compose.Lookup(nil))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	trial, err := inspect.NewTrial(script)
	c := claim{counts: map[string]inspect.Count{}}
	for c.Verdict == nil && err == nil {
		c.Verdict, err = trial.Step(1 << 30)
	}
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	for _, count := range c.Counts {
		c.counts[count.Name] = count
	}
	return c, inspect.OpsOf(trial)
}

// The designs are built with the canvas's edits. To repeat one:
//
//	go test ./protocols/compose/inspect -run ReadBack/17 -readback 17
func TestVerdictsOfGeneratedDesignsAgreeWithAReadBack(t *testing.T) {
	seen := map[string]int{}
	for seed := 1; seed <= *designCount; seed++ {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			d := newDesign(t, seed)
			text, reads := d.withReader()
			c, ops := verdictOf(t, text+reads)
			r := readBackOf(d, ops)
			problems := slices.Concat(r.checkKeys(c), r.checkWrites(c), r.checkLosses(c), r.checkReads(c), r.checkStaleness(c), r.checkRefusals(c),
				r.checkOutages(c), r.checkSoundness(c))
			if c.Stopped != "" {
				problems = []string{"the run stopped: " + c.Stopped}
			}
			if problems != nil {
				t.Errorf("%s\n\n%s", strings.Join(problems[:min(5, len(problems))], "\n"), d.text)
			}
			for name, count := range c.counts {
				seen[name] += min(1, len(count.IDs))
			}
			seen["outage"] += min(1, len(c.Outages))
			if d.isSound() {
				seen["sound"]++
			}
		})
	}
	t.Log(seen)
	for _, name := range []string{"dropped-writes", "double-booked", "overwritten", "empty-reads", "stale", "refused", "outage", "sound"} {
		if filtered := strings.Contains(flag.Lookup("test.run").Value.String(), "/"); seen[name] == 0 && !filtered {
			t.Errorf("no design counts as %s", name)
		}
	}
}

// keepsFirst reports whether the store keeps a key's first value. Otherwise the last write wins.
func (d *design) keepsFirst() bool { return d.store == "transactions" && d.way != "overwrite" }

// isExclusive reports whether the design means each key for one request.
func (d *design) isExclusive() bool {
	return d.keepsFirst() || d.way == "check" || d.lock == "memcached"
}

// isSound reports whether the design gives each key to one request, whatever fails.
func (d *design) isSound() bool { return d.way == "claim" && d.queue == "" }

func (r *readBack) checkSoundness(c claim) (problems []string) {
	for _, name := range []string{"lost", "dropped-writes", "double-booked", "overwritten", "duplicated"} {
		if r.isSound() && c.counts[name].IDs != nil {
			problems = append(problems, "a sound design counts as "+name)
		}
	}
	return problems
}

func (r *readBack) checkKeys(c claim) (problems []string) {
	reported := map[string]int{}
	for _, id := range slices.Concat(c.counts["double-booked"].IDs, c.counts["overwritten"].IDs) {
		confirmed, _ := r.byID[id].Out.(machine.Confirmed)
		reported[confirmed.Key]++
	}
	for key, confirmed := range r.byKey {
		if want := min(1, len(confirmed)-1); reported[key] != want {
			problems = append(problems, fmt.Sprintf("%s was confirmed %d times, and is reported %d times", key, len(confirmed), reported[key]))
		}
	}
	if wrong := map[bool]string{true: "overwritten", false: "double-booked"}[r.isExclusive()]; c.counts[wrong].IDs != nil {
		problems = append(problems, "keys count as "+wrong)
	}
	if c.Undecided != (c.counts["overwritten"].IDs != nil) {
		problems = append(problems, "overwritten keys are not left to the author")
	}
	return problems
}

func (r *readBack) checkWrites(c claim) (problems []string) {
	for key, confirmed := range r.byKey {
		row, read := r.rows[key]
		holder := r.byID[row]
		for _, o := range confirmed {
			older := holder != nil && !holder.Open() && holder.ReturnAt < o.CallAt
			gone := row != idOf(o) && (r.isExclusive() || row == "" || older)
			// With a queue, a write that a later one has replaced may also never have arrived. Only a fault can keep it away.
			mayBeGone := gone || row != idOf(o) && r.queue != "" && r.incidentAt > 0
			// A later write hides a failover's loss from the reader. checkLosses compares those with the store's own monitor.
			mayBeGone = mayBeGone || row != idOf(o) && r.store == "replication" && lostInFailover(c)
			switch {
			case !read:
			case gone && !c.has(idOf(o), "lost", "dropped-writes", "waiting", "unchecked") && c.counts["lost"].Unmeasured == "":
				problems = append(problems, fmt.Sprintf("%s is not reported, although %s has %q", idOf(o), key, row))
			case !mayBeGone && c.has(idOf(o), "lost", "dropped-writes"):
				problems = append(problems, fmt.Sprintf("%s is reported as gone, although %s has %q", idOf(o), key, row))
			}
		}
	}
	return problems
}

func lostInFailover(c claim) bool {
	return slices.ContainsFunc(c.Lapses, func(lapse string) bool { return strings.Contains(lapse, "`db.durable`") })
}

func (r *readBack) checkLosses(c claim) []string {
	if lostInFailover(c) != slices.Contains(c.Breaches, inspect.Breach{Part: "db", Loses: true}) {
		return []string{fmt.Sprintf("the lapses are %q, but the breaches are %v", c.Lapses, c.Breaches)}
	}
	writesOnce := r.queue == "" && !strings.Contains(r.text, "retry")
	if lostInFailover(c) && writesOnce && c.counts["lost"].IDs == nil && c.counts["dropped-writes"].IDs == nil {
		return []string{"db lost acknowledged writes, and none is counted"}
	}
	return nil
}

func (r *readBack) checkReads(c claim) []string {
	var empty []string
	for _, o := range r.visits["look"] {
		if confirmed, ok := o.Out.(machine.Confirmed); ok && confirmed.Value != "" {
			empty = nil
			break
		} else if ok {
			empty = append(empty, idOf(o))
		}
	}
	if got := c.counts["empty-reads"]; !slices.Equal(got.IDs, empty) || got.Harm != (empty != nil) {
		return []string{fmt.Sprintf("the empty reads are %v, and not %v", empty, got.IDs)}
	}
	return nil
}

// checkStaleness compares the stale reads with the values that the clients got.
func (r *readBack) checkStaleness(c claim) (problems []string) {
	if _, measured := c.counts["stale"]; measured != (r.looksIn == "db") {
		return []string{fmt.Sprintf("look reads %q, and whether stale reads are measured is %t", r.looksIn, measured)}
	}
	for _, read := range r.visits["look"] {
		got, ok := read.Out.(machine.Confirmed)
		seen := r.byID[got.Value]
		missed := func(write *sim.Op) bool {
			return write.ReturnAt < read.CallAt && (got.Value == "" || !seen.Open() && seen.ReturnAt < write.CallAt)
		}
		stale := ok && r.looksIn == "db" && slices.ContainsFunc(r.byKey[got.Key], missed)
		// A later write that was not to replace the key's value is dropped. After a check, only the store knows which writes those are.
		if stale && got.Value != "" && r.way == "check" {
			continue
		}
		if stale = stale && (got.Value == "" || !r.keepsFirst()); stale != c.has(idOf(read), "stale") {
			problems = append(problems, fmt.Sprintf("%s read %q for %s, so whether it is stale should be %t", idOf(read), got.Value, got.Key, stale))
		}
	}
	return problems
}

// saysNo reports whether a client's error can be a refusal. A proxy turns each into the same status.
func saysNo(o *sim.Op) bool {
	failed, _ := o.Out.(machine.Failed)
	return o.Refused() || slices.ContainsFunc([]string{"23505", "NOT_STORED", "is taken", "429", "the handler returned an error", "HTTP 500"}, func(word string) bool {
		return strings.Contains(failed.Reason, word)
	})
}

func (r *readBack) checkRefusals(c claim) (problems []string) {
	for _, o := range slices.Concat(r.visits["book"], r.visits["look"]) {
		refused, beforeIncident := c.has(idOf(o), "refused"), r.incidentAt == 0 || o.ReturnAt < r.incidentAt
		switch {
		case o.Open() || o.Succeeded() && !refused:
		case refused && !saysNo(o):
			problems = append(problems, fmt.Sprintf("%s counts as refused, but its result is %v", idOf(o), o.Out))
		case !refused && saysNo(o) && beforeIncident:
			problems = append(problems, fmt.Sprintf("%s counts as failed, but nothing was broken: %v", idOf(o), o.Out))
		case refused == c.has(idOf(o), "failed"):
			problems = append(problems, idOf(o)+" must count as either refused or failed")
		}
	}
	return problems
}

func (r *readBack) checkOutages(c claim) (problems []string) {
	for route, visits := range r.visits {
		failed := func(o *sim.Op) bool { return !o.Succeeded() && !c.has(idOf(o), "refused") } // checkRefusals has checked those
		outages := slices.DeleteFunc(slices.Clone(c.Outages), func(o inspect.Outage) bool { return o.Route != route })
		for _, outage := range outages {
			sent, bad := 0, 0
			for _, o := range visits {
				if outage.Start <= o.CallAt && o.CallAt <= outage.End {
					sent++
					bad += map[bool]int{true: 1}[failed(o)]
				}
			}
			if sent != outage.Sent || bad != outage.Failed || 5*bad <= sent {
				problems = append(problems, fmt.Sprintf("%d of %d failed during the outage %v", bad, sent, outage))
			}
		}
		first := 0 // of the failures in a row
		for i, o := range visits {
			named := func(outage inspect.Outage) bool {
				return outage.Start <= visits[first].CallAt && o.CallAt <= outage.End
			}
			if !failed(o) {
				first = i + 1
			} else if i-first >= 4 && o.CallAt-visits[first].CallAt >= engine.Time(engine.Second) && !slices.ContainsFunc(outages, named) {
				problems = append(problems, fmt.Sprintf("%s to %s all failed, and are in no outage", idOf(visits[first]), idOf(o)))
			}
		}
		bad := len(slices.DeleteFunc(slices.Clone(visits), func(o *sim.Op) bool { return !failed(o) }))
		if !slices.ContainsFunc(c.Availability, func(a inspect.Availability) bool {
			return a.Route == route && a.Failed == bad && a.Served == len(visits)-bad
		}) {
			problems = append(problems, fmt.Sprintf("%d of %d %s requests failed, but the availability is %v", bad, len(visits), route, c.Availability[:2]))
		}
	}
	return problems
}
