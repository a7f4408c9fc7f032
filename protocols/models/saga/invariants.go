package saga

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "once", Title: "Each step and each compensation takes effect at most once",
			Counterpart: engine.Counterpart{Counter: "duplicate-writes"},
			Check:       once, Says: saysOnce},
		{Name: "balance", Title: "Money and chairs are never created or destroyed", Check: balance, Says: saysBalance},
		{Name: "ends", Title: "A finished order is either fully completed or fully compensated",
			Counterpart: engine.Counterpart{Counter: "lost-writes"},
			Check:       ends, Says: saysEnds},
		{Name: "carried", Title: "Every order in progress has a pending next step", Check: carried},
	}
}

// once: what a key is for.
func once(g *engine.Global) error {
	for id, s := range engine.Changed[*service](g) {
		if s.sums.repeats == 0 {
			continue
		}
		for i := range s.Deeds {
			if d := &s.Deeds[i]; d.Done > 1 {
				return engine.Violated("%v executed %s for %s %d times", id, stepOf(id).request(false), d.Order.name(), d.Done)
			} else if d.Amended > 1 {
				return engine.Violated("%v executed %s for %s %d times", id, stepOf(id).request(true), d.Order.name(), d.Amended)
			}
		}
	}
	return nil
}

// balance: the books of each service are the sum of its deeds.
func balance(g *engine.Global) error {
	for id, s := range engine.Changed[*service](g) {
		held, taken, owed := s.sums.held, s.sums.taken, int64(0)
		for _, c := range s.Cards {
			owed += c.Owes
		}
		if stepOf(id) == Paying {
			if owed != taken || s.Till != taken {
				return engine.Violated("%v has collected %d and charged %d to cards, but its orders total %d", id, s.Till, owed, taken)
			}
		} else if s.Left+held != s.First {
			return engine.Violated("%v has %d left and %d allocated, but started with %d", id, s.Left, held, s.First)
		}
	}
	return nil
}

// judgedMax is how many orders, the newest, are judged after each step.
const judgedMax = 64

// shop is the order service and what each service has in its books, where all are up.
type shop struct {
	orders   *orders
	services [Shipping + 1]*service
}

func shopOf(g *engine.Global) (shop, bool) {
	var s shop
	for _, n := range engine.Each[*orders](g) {
		s.orders = n
	}
	all := s.orders != nil
	for id, n := range engine.Each[*service](g) {
		s.services[stepOf(id)] = n
	}
	for step := Paying; step <= Shipping; step++ {
		all = all && s.services[step] != nil
	}
	return s, all
}

// newest are the orders that are judged.
func (s *shop) newest() []job { return s.orders.Jobs[max(0, len(s.orders.Jobs)-judgedMax):] }

// stands is how often a step stands for an order: done, and not undone.
func (s *shop) stands(step Step, n uint32) int {
	if i, had := s.services[step].find(n); had {
		return s.services[step].Deeds[i].held()
	}
	return 0
}

// ends: an order that is done was paid, and has its chair and its parcel; one that is cancelled has none of it, but for a parcel
// that was gone when the customer took the order back.
func ends(g *engine.Global) error {
	if g.Stepped >= 0 && g.IDs[g.Stepped].Letter() == 'c' {
		return nil // a customer's step changes no service
	}
	s, all := shopOf(g)
	if !all {
		return nil
	}
	jobs := s.newest()
	for i := range jobs {
		j := &jobs[i]
		if !j.Phase.over() {
			continue
		}
		for step := Paying; step <= Shipping; step++ {
			want := 0
			if j.Phase == done || j.Kept && step != Paying {
				want = 1
			}
			if got := s.stands(step, j.Order.N); got < 0 {
				return engine.Violated("%s is %s, and its %s was compensated although it never took effect", j.Order.name(), j.Phase.String(), step.String())
			} else if got != want {
				return engine.Violated("%s is %s, but its %s is in effect %s instead of %d", j.Order.name(), j.Phase.String(), step.String(), say.Count(got, "time", "times"), want)
			}
		}
	}
	return nil
}

// carried: an order under way that nobody conducts lives in an outbox.
func carried(g *engine.Global) error {
	s, all := shopOf(g)
	if !all || s.orders.Params.Style != choreographed {
		return nil
	}
	jobs := s.newest()
	for i := range jobs {
		j := &jobs[i]
		has := func(e Event) bool { return e.Order.N == j.Order.N }
		if j.Phase != doing || slices.ContainsFunc(s.orders.Outbox, has) || slices.ContainsFunc(s.services[Paying:], func(x *service) bool {
			return slices.ContainsFunc(x.Outbox, has)
		}) {
			continue
		}
		return engine.Violated("%s is stuck: it is still in progress, but no service has an event for it", j.Order.name())
	}
	return nil
}

// Amended is observed when amends take effect.
type Amended struct {
	N    uint32 `id:"true"`
	Step Step
}

// backwards remembers for which step of an order amends were made last (Garcia-Molina, Salem, Sagas, 1987, section 2).
type backwards struct{ last []Amended }

// Observe judges one fact.
func (b *backwards) Observe(_ engine.NodeID, fact any) error {
	f, ok := fact.(Amended)
	if !ok {
		return nil
	}
	i := slices.IndexFunc(b.last, func(a Amended) bool { return a.N == f.N })
	if i < 0 {
		b.last = append(b.last, f)
		return nil
	}
	if was := b.last[i].Step; f.Step > was {
		return engine.Violated("the %s for %s was compensated after the %s", f.Step.String(), nameOf(f.N), was.String())
	}
	b.last[i] = f
	return nil
}

func monitors() []engine.Monitor {
	return []engine.Monitor{{Name: "backwards", Title: "Steps are compensated in reverse order", New: func() engine.Observer { return &backwards{} }}}
}

// What makes the invariants true now, for shown frames.

func saysOnce(g *engine.Global) string {
	done, amended := 0, 0
	for _, s := range engine.Each[*service](g) {
		for i := range s.Deeds {
			done, amended = done+s.Deeds[i].Done, amended+s.Deeds[i].Amended
		}
	}
	return say.Sprintf("%s completed, %d compensated", say.Count(done, "step", "steps"), amended)
}

func saysBalance(g *engine.Global) string {
	s, all := shopOf(g)
	if !all {
		return "a service is down"
	}
	return say.Sprintf("%d collected, %s left of %d", s.services[Paying].Till, say.Count(s.services[Reserving].Left, "chair", "chairs"), s.services[Reserving].First)
}

func saysEnds(g *engine.Global) string {
	over, open := 0, 0
	for _, s := range engine.Each[*orders](g) {
		for i := range s.Jobs {
			if s.Jobs[i].Phase.over() {
				over++
			} else {
				open++
			}
		}
	}
	return say.Sprintf("%s finished, %d in progress", say.Count(over, "order", "orders"), open)
}
