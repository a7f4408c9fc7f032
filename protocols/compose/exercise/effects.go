package exercise

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
)

// A finding is the figure of a target that no single goal measures, because it compares a part's own count with the audit.
type finding struct {
	count int
	// expectation holds if the count is 0. Otherwise it is about the first case, and fails.
	expectation string
	cause       string
}

// finderOf returns what measures a target's goal, or nil if that is a goal of the scenario language.
func finderOf(goal string) func(*driver) finding {
	switch goal {
	case "charged-twice":
		return chargedTwice
	case "charged-in-vain":
		return chargedInVain
	case "miscounted":
		return miscounted
	}
	return nil
}

// value reads a goal without writing it down.
func (d *driver) value(goal string) int {
	if e, ok := d.parse("expect " + goal + " = 0").(scenario.Expect); ok {
		return int(e.Goal.Value(d.world))
	}
	return 0
}

// A request is a visit to the audited route.
type request struct {
	id        string
	confirmed bool
	seated    bool // a database has its $id under its $key
}

func (d *driver) requests() (all []request) {
	r := d.Exercise.record
	for _, op := range d.world.Ops() {
		if visit, ok := op.In.(machine.Visit); ok && visit.Route == r.route {
			id := machine.RequestID(op.ID)
			seated := slices.ContainsFunc(d.readings[id], func(read reading) bool {
				return read.found == id && !strings.Contains(accessOf(planOf(d.script), read.part, read.command).key, id)
			})
			all = append(all, request{id, op.Succeeded(), seated})
		}
	}
	return all
}

// overcharged finds the requests that have more charges than they may, at all providers together.
func (d *driver) overcharged(allowed func(request) int) (f finding, first string, total int) {
	for _, r := range d.requests() {
		left, over := allowed(r), false
		for _, c := range d.inventory.charges {
			goal := c.Part.Name + ".charges order=" + strings.ReplaceAll(c.key, "$id", r.id)
			n := d.value(goal)
			if total += n; n > left && !over {
				if f.count, over = f.count+1, true; first == "" {
					first, f.expectation = r.id, say.Sprintf("%s <= %d", goal, left)
				}
			}
			left -= n
		}
	}
	if first == "" {
		f.expectation = say.Sprintf("%s.charges <= %d", d.inventory.charges[0].Part.Name, total)
	}
	return f, first, total
}

func chargedTwice(d *driver) finding {
	f, first, _ := d.overcharged(func(request) int { return 1 })
	f.cause = say.Sprintf("%s charged more than once, such as %s.", say.Count(f.count, "order was", "orders were"), first)
	if len(d.inventory.charges) == 1 {
		f.cause += " The provider took a repeated call for the same order as a new charge."
	}
	return f
}

// chargedInVain finds the fans who failed, have no seat, and have paid.
func chargedInVain(d *driver) finding {
	f, first, total := d.overcharged(func(r request) int {
		if r.confirmed || r.seated {
			return eventLimit
		}
		return 0
	})
	f.cause = say.Sprintf("%s charged for a purchase that failed and is not in the database, such as %s. There were %s in all.",
		say.Count(f.count, "fan was", "fans were"), first, say.Count(total, "charge", "charges"))
	return f
}

// miscounted compares each counter with the requests. It has to count each confirmed one, unless a condition can stop it, and may count
// a failed one that the exercise allows to take effect.
func miscounted(d *driver) (f finding) {
	confirmed, allowed := 0, 0
	for _, r := range d.requests() {
		if r.confirmed {
			confirmed++
		}
		if r.confirmed || r.seated || !d.Exercise.record.byKey {
			allowed++
		}
	}
	for i, c := range d.inventory.counters {
		if slices.ContainsFunc(d.inventory.counters[:i], c.samePlace) {
			continue
		}
		low, high := d.initial[i], d.initial[i]
		for _, other := range d.inventory.counters[i:] {
			if !other.samePlace(c) {
				continue
			}
			least, most := confirmed*other.delta, allowed*other.delta
			if other.guarded {
				least = 0
			}
			low, high = low+min(least, most), high+max(least, most)
		}
		got := d.value(c.counter())
		bound, limit := "<=", high
		if got < low {
			bound, limit = ">=", low
		}
		if f.count == 0 {
			f.expectation = say.Sprintf("%s %s %d", c.counter(), bound, limit)
			f.cause = say.Sprintf("The counter %s in %s went from %d to %d. With %s and %d others that may have taken effect, it has to be %s %d.",
				c.key, c.Part.Name, d.initial[i], got, say.Count(confirmed, "confirmed request", "confirmed requests"), allowed-confirmed,
				map[string]string{"<=": "at most", ">=": "at least"}[bound], limit)
		}
		if got < low || got > high {
			f.count++
		}
	}
	return f
}

// counter returns the goal that reads the row that a call adds to.
func (c *call) counter() string { return c.Part.Name + ".value " + c.table + "/" + c.key }

func waitingTarget(what string) *Target {
	return target("still-waiting", what+" that are still waiting a minute after the faults end", "= 0", "still-waiting")
}

func counterTarget() *Target {
	return target("counters", "Counters that are wrong, if you keep any in a database", "= 0", "miscounted")
}

// harmChecks returns the checks of the harm targets that apply to a design.
func (inv inventory) harmChecks(always []*Target, counters *Target, ifPaid ...*Target) (checks []check) {
	if inv.charges != nil {
		always = slices.Concat(always, ifPaid)
	}
	if inv.counters != nil {
		always = append(slices.Clip(always), counters)
	}
	for _, t := range always {
		checks = append(checks, check{target: t})
	}
	return checks
}
