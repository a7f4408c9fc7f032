package findings

import (
	"cmp"
	"slices"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// A slot is one key at one place.
type slot struct {
	plan.Place
	key string
}

func (r *Run) step(w *machine.Write) *plan.Step { return r.plan.Steps[w.Step] }

// A ledger has the writes of a run by slot. A release that doesn't name $key may free any key of its table, and has a slot without one.
type ledger map[slot][]*machine.Write

func (r *Run) ledger() ledger {
	l := ledger{}
	for i := range r.writes {
		w := &r.writes[i]
		at := slot{r.step(w).Place, w.Key}
		if at.Key == "" && !r.step(w).Signed() {
			at.key = ""
		}
		l[at] = append(l[at], w)
	}
	return l
}

// released reports whether a step other than a key's holder may have freed it between two times.
func (r *Run) released(l ledger, at slot, holder *plan.Step, from, until engine.Time) bool {
	table := plan.Place{Part: at.Part, Table: at.Table}
	for _, s := range []slot{at, {table, at.key}, {table, ""}} {
		for _, w := range l[s] {
			frees := r.step(w).Purpose == plan.Frees && r.step(w) != holder && w.Result != machine.Skipped
			if frees && w.End >= from && w.Start <= until {
				return true
			}
		}
	}
	return false
}

// A hold is a confirmed request's title to a slot.
type hold struct {
	*request
	slot
	step       *plan.Step // nil if the route stores nothing under its key
	start, end engine.Time
	result     machine.WriteResult // the best of its attempts
	tried      bool
	doubtful   bool // an attempt has an unknown outcome
}

// holds lists the slots that a confirmed request has written, or should have.
func (r *Run) holds(q *request) (all []hold) {
	find := func(step *plan.Step, key string) *hold {
		at := slot{step.Place, key}
		i := slices.IndexFunc(all, func(h hold) bool { return h.slot == at })
		if i < 0 {
			i, all = len(all), append(all, hold{request: q, slot: at, step: step, start: q.Start, end: q.End})
		}
		return &all[i]
	}
	for _, w := range q.writes {
		step := r.step(w)
		if !step.Holds() || step.Hold == plan.IfGranted && w.Result != machine.Applied {
			continue
		}
		h := find(step, w.Key)
		h.doubtful = h.doubtful || w.Result == machine.Unknown
		if h.result != machine.Applied && (w.Result != machine.Unknown || !h.tried) {
			h.step, h.start, h.end, h.result = step, w.Start, w.End, w.Result
		}
		h.tried = true
	}
	for _, step := range q.route.Reach.Required {
		find(step, q.Key)
	}
	return all
}

// A SharedKey is a key that was confirmed to more than one request, with nothing to free it in between. Its Finding is about the
// second of them.
type SharedKey struct {
	Finding
	// Exclusive says that the design means the key for one request. Otherwise only its author can tell a double booking from an update.
	Exclusive bool
	// Expected says that a route's reads= measures whether readers see the last of these writes, so they are updates.
	Expected bool
}

// SharedKeys lists each such key once.
func (r *Run) SharedKeys() (all []SharedKey) {
	var holds []hold
	ignoresKeys := map[*plan.Step]bool{}
	for _, q := range r.requests {
		if !q.confirmed() {
			continue
		}
		if _, known := ignoresKeys[q.route]; !known {
			ignoresKeys[q.route] = q.route.Reach.IgnoresKeys()
		}
		holds = append(holds, r.holds(q)...)
		if q.Keys > 1 && ignoresKeys[q.route] {
			holds = append(holds, hold{request: q, slot: slot{plan.Place{Table: q.route.Target.Value}, q.Key}, start: q.Start, end: q.End})
		}
	}
	holds = order.Func(holds, func(a, b hold) int { return cmp.Or(cmp.Compare(a.end, b.end), cmp.Compare(a.Op, b.Op)) })
	l, holders, listed := r.ledger(), map[slot]hold{}, map[string]int{}
	for _, h := range holds {
		earlier, taken := holders[h.slot]
		holders[h.slot] = h
		if !taken || r.released(l, h.slot, earlier.step, earlier.start, h.end) {
			continue
		}
		shared := r.sharedKey(&earlier, &h)
		if i, again := listed[h.key]; !again {
			listed[h.key], all = len(all), append(all, shared)
		} else if shared.Exclusive && !all[i].Exclusive {
			all[i] = shared
		}
	}
	return order.Func(all, func(a, b SharedKey) int { return cmp.Compare(a.Op, b.Op) })
}

func (r *Run) sharedKey(first, second *hold) SharedKey {
	exclusive := second.step != nil && first.step.HoldsAlone() && second.step.HoldsAlone()
	// A skipped insert of a constant leaves what its request wanted, as in "create it unless it exists".
	ensures := second.step != nil && !second.step.Signed() && second.result == machine.Skipped
	readBack := func(s *plan.Step) bool { return s.Reach != nil && s.Route.Value == second.route.Target.Value }
	return SharedKey{
		Finding:   Finding{second.Op, second.id() + " was confirmed for " + second.key + ", and so was " + first.id(), second.Part},
		Exclusive: exclusive && !ensures,
		Expected:  slices.ContainsFunc(r.plan.Steps, readBack),
	}
}

// Writes are the confirmed requests that are not stored under their key, although the audit may find the key.
type Writes struct {
	Dropped   []Finding // they never took effect, the store lost them, or a write that is no later update replaced them
	Waiting   []Finding // a queue or a handler still held them
	Unchecked int
}

// Writes judges the confirmed writes that store their request's ID under its key. It leaves out requests that the audit has judged.
func (r *Run) Writes() (all Writes) {
	if !r.plan.SignsKeys() {
		return all
	}
	lost, missing, l := map[engine.OpID]bool{}, map[engine.OpID]bool{}, r.ledger()
	for _, process := range engine.Each[*machine.Process](r.global) {
		for _, v := range process.Audit.Verdicts {
			lost[v.Op], missing[v.Op] = v.Lost, v.Waiting != "" || v.Unchecked != ""
		}
	}
	erased := r.erased()
	for _, q := range r.requests {
		if !q.confirmed() || lost[q.Op] || missing[q.Op] {
			continue
		}
		for _, h := range r.holds(q) {
			if h.step.Signed() && r.judgeWrite(l, &h, erased[entry{h.slot, h.Op}], &all) {
				break
			}
		}
	}
	return all
}

// judgeWrite adds a finding about a write, and reports whether there is one.
func (r *Run) judgeWrite(l ledger, h *hold, erased bool, all *Writes) bool {
	drop := func(how string) {
		all.Dropped = append(all.Dropped, Finding{h.Op, h.id() + " was confirmed, but " + how, h.Part})
	}
	seen, where := r.sighting(h), h.Part.Name
	switch {
	case erased:
		drop(where + " lost its write of " + h.key + " after acknowledging it")
	case h.result == machine.Skipped && (!h.doubtful || seen != nil || r.appliedByAnother(l, h)):
		if h.Part.Kind.Volatile {
			return false // a lock that a retry meets again
		}
		drop(where + " did not store it: " + h.key + " was taken")
	case seen == nil:
		return false
	case h.result != machine.Applied && seen.Held != "":
		all.Waiting = append(all.Waiting, Finding{h.Op, h.id() + " was confirmed, and the audit found it still waiting in " + seen.Held, nil})
	case h.result != machine.Applied && seen.Doubt != "":
		all.Unchecked++
	case !h.tried:
		drop("it never reached " + where + ", which has " + engine.Plain(seen.Value) + " under " + h.key)
	default:
		how := r.displacement(l, h, seen.Value)
		if how == "" {
			return false
		}
		drop(how)
	}
	return true
}

// sighting returns the last time that an audit found another value in a hold's slot, or nil.
func (r *Run) sighting(h *hold) *machine.Sighting {
	for i, s := range slices.Backward(h.sightings) {
		if r.plan.Steps[s.Step].Place == h.Place && h.request.Key == h.key {
			outdated := (s.Held != "" || s.Doubt != "") && h.result == machine.Applied // it has arrived since
			if outdated {
				return nil
			}
			return &h.sightings[i]
		}
	}
	return nil
}

func (r *Run) appliedByAnother(l ledger, h *hold) bool {
	return slices.ContainsFunc(l[h.slot], func(w *machine.Write) bool { return w.Op != h.Op && w.Result == machine.Applied })
}

// Unaudited lists the routes that have had a request with lasting effects confirmed, but no audit.
func (r *Run) Unaudited() (routes []string) {
	audited := map[*plan.Step]bool{}
	for _, process := range engine.Each[*machine.Process](r.global) {
		for _, handler := range process.Evidence.Audited {
			audited[r.plan.Steps[handler]] = true
		}
	}
	for _, q := range r.requests {
		if q.confirmed() && !audited[q.route] {
			audited[q.route] = true
			if name := q.route.Target.Value; q.route.Reach.Lasts() && !slices.Contains(routes, name) {
				routes = append(routes, name)
			}
		}
	}
	return routes
}
