package story

import (
	"math/bits"
	"slices"

	"quorumlab/wasm/internal/explain/faults"
)

const (
	faultsMax  = 6  // that reruns examine
	changesMax = 32 // faults and repairs
)

// A selection has a bit for each of a run's changes.
type selection uint32

func (s selection) has(i int) bool          { return s>>i&1 != 0 }
func (s selection) without(i int) selection { return s &^ (1 << i) }

// first returns the earliest change in a selection, or changesMax.
func (s selection) first() int { return bits.TrailingZeros32(uint32(s)) }

// last returns the latest change in a selection, or -1.
func (s selection) last() int { return bits.Len32(uint32(s)) - 1 }

// causes are the changes that a run's outcome needs.
type causes struct {
	faults, repairs selection
	unnoticed       bool // without any fault, the clients get the same responses at the same times

	counterOf [changesMax]string // for a fault that only a counter needs, that counter's name

	latest   selection // the repairs with which the run's changes end, if they end with any
	needless bool      // the whole run has the same outcome without those
}

// selections returns a run's faults and its repairs.
func selections(run *faults.Run) (all causes) {
	for i := range run.Changes {
		c := &run.Changes[i]
		if !c.Repair || i > 0 && c.At != run.Changes[i-1].At {
			all.latest = 0
		}
		if c.Repair {
			all.repairs |= 1 << i
		} else {
			all.faults |= 1 << i
		}
		if c.Repair && !c.HealsNothing() {
			all.latest |= 1 << i
		}
	}
	return all
}

// findCauses returns the changes among all that an outcome needs. rerun plays the run with only some of them. If it has no result yet,
// then neither has findCauses, which asks the same questions again on its next call.
func findCauses(all causes, rerun func(selection) (likeness, bool)) (found causes, done bool) {
	done = true
	compare := func(kept selection) (l likeness) {
		if done {
			l, done = rerun(kept)
		}
		return l
	}
	found.faults = neededFaults(all, compare)
	if found.faults == 0 {
		found.unnoticed = compare(all.repairs).unnoticed
		return found, done
	}
	for i := range found.counterOf {
		if found.faults.has(i) && compare(all.faults.without(i)|all.repairs).same {
			if l := compare(found.faults.without(i) | all.repairs); l.same && l.missing[i] == countersPart {
				found.counterOf[i] = l.counter
			}
		}
	}
	found.repairs = all.repairs
	first := found.faults.first()
	for i := all.repairs.last(); i >= 0; i-- {
		if all.repairs.has(i) && (i < first || compare(found.faults|found.repairs.without(i)).same) {
			found.repairs = found.repairs.without(i)
		}
	}
	if all.latest != 0 && all.latest&found.repairs == 0 {
		found.needless = compare(all.faults | all.repairs&^all.latest).same
	}
	return found, done
}

// neededFaults drops faults for as long as the others still tell the run's story. Where either of two would do, it keeps
// the one that the engine's exact words and times depend on more, or else the earlier one.
func neededFaults(all causes, compare func(selection) likeness) selection {
	var order []int        // in which to drop them
	var decisive selection // without one of these, the whole run has another label, so they stay
	without := map[int]likeness{}
	for i := all.faults.last(); i >= 0; i-- {
		if !all.faults.has(i) {
			continue
		}
		without[i] = compare(all.faults.without(i) | all.repairs)
		if !without[i].same {
			decisive |= 1 << i
			continue
		}
		if without[i].missing[i] != 0 { // the story needs it, even if a run with still fewer faults happens to be alike
			continue
		}
		place := slices.IndexFunc(order, func(j int) bool { return without[i].closerThan(without[j]) })
		if place < 0 {
			place = len(order)
		}
		order = slices.Insert(order, place, i)
	}
	canDrop := func(fault int, from selection) bool {
		l := compare(from.without(fault) | all.repairs)
		lost := l.missing[fault]
		if lost != 0 && from != all.faults {
			lost &^= compare(from | all.repairs).missing[fault]
		}
		return l.same && lost == 0
	}
	if decisive == 0 && compare(all.repairs).same {
		return 0
	}
	needed := all.faults
	for dropped := true; dropped; {
		dropped = false
		for _, i := range order {
			if needed.has(i) && canDrop(i, needed) {
				needed = needed.without(i)
				dropped = true
			}
		}
	}
	return needed
}
