package story

import (
	"cmp"
	"math/bits"
	"slices"

	"quorumlab/wasm/internal/faults"
)

const (
	faultsMax  = 6  // that reruns examine
	changesMax = 32 // faults and repairs
)

// A selection has a bit for each of a run's changes.
type selection uint32

func (s selection) has(i int) bool          { return s>>i&1 != 0 }
func (s selection) without(i int) selection { return s &^ (1 << i) }

// last returns the latest change in a selection, or -1.
func (s selection) last() int { return bits.Len32(uint32(s)) - 1 }

// causes are the changes that a run's outcome needs.
type causes struct {
	faults, repairs selection
	unnoticed       bool // without any fault, the clients get the same responses at the same times

	latest   selection // the repairs with which the run's changes end, if they end with any
	needless bool      // the whole run has the same outcome without those
}

// A likeness is how a rerun compares with the run.
type likeness struct {
	same      bool // it has the same outcome
	unnoticed bool // its clients get the same responses at the same times
	displaced bool // its title and steps tell an episode at another time
	shared    int  // how many of the engine's sentences it has too
	punctual  int  // how many of the engine's steps it has too, at the same times
}

func (l likeness) closerThan(other likeness) bool {
	return cmp.Or(l.shared-other.shared, l.punctual-other.punctual) > 0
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
			all.latest |= 1 << i
		} else {
			all.faults |= 1 << i
		}
	}
	return all
}

// findCauses returns the changes among all that an outcome needs. rerun plays the run with only some of them. If it has no result yet,
// then neither has findCauses, which asks the same questions again on its next call.
//
// The faults are enough for the outcome, and include each one without which the whole run ends differently. If those
// that the label needs lead to another episode than the steps tell, the faults are those that this episode needs.
func findCauses(all causes, rerun func(selection) (likeness, bool)) (found causes, done bool) {
	done = true
	compare := func(kept selection) (l likeness) {
		if done {
			l, done = rerun(kept)
		}
		return l
	}
	found.faults = neededFaults(all, compare)
	if found.faults != 0 && found.faults != all.faults && compare(found.faults|all.repairs).displaced {
		found.faults = neededFaults(all, func(kept selection) likeness {
			l := compare(kept)
			l.same = l.same && !l.displaced
			return l
		})
	}
	if found.faults == 0 {
		found.unnoticed = compare(all.repairs).unnoticed
		return found, done
	}
	found.repairs = all.repairs
	first := bits.TrailingZeros32(uint32(found.faults))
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

// neededFaults drops faults for as long as the outcome stays the same. Where either of two would do, it keeps the one that
// the engine's sentences depend on more, then the one that the times of its steps depend on, or else the earlier one.
func neededFaults(all causes, compare func(selection) likeness) selection {
	var dispensable []int // in the order in which to drop them
	without := map[int]likeness{}
	for i := all.faults.last(); i >= 0; i-- {
		if !all.faults.has(i) {
			continue
		}
		if l := compare(all.faults.without(i) | all.repairs); l.same {
			place := slices.IndexFunc(dispensable, func(j int) bool { return l.closerThan(without[j]) })
			if place < 0 {
				place = len(dispensable)
			}
			dispensable = slices.Insert(dispensable, place, i)
			without[i] = l
		}
	}
	needed := all.faults
	for dropped := true; dropped; {
		dropped = false
		for _, i := range dispensable {
			if needed.has(i) && compare(needed.without(i)|all.repairs).same {
				needed, dropped = needed.without(i), true
			}
		}
	}
	return needed
}
