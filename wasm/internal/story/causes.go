package story

import (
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
	shared    int  // how many of the engine's sentences it has too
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
// The faults are enough for the outcome, and include each one without which the whole run ends differently. Where either of two would
// do, the cause is the one that the engine's sentences depend on more, or else the earlier one.
func findCauses(all causes, rerun func(selection) (likeness, bool)) (found causes, done bool) {
	done = true
	compare := func(kept selection) (l likeness) {
		if done {
			l, done = rerun(kept)
		}
		return l
	}
	var dispensable []int // in the order in which to drop them
	shared := map[int]int{}
	for i := all.faults.last(); i >= 0; i-- {
		if !all.faults.has(i) {
			continue
		}
		if l := compare(all.faults.without(i) | all.repairs); l.same {
			place := slices.IndexFunc(dispensable, func(j int) bool { return shared[j] < l.shared })
			if place < 0 {
				place = len(dispensable)
			}
			dispensable, shared[i] = slices.Insert(dispensable, place, i), l.shared
		}
	}
	found.faults = all.faults
	for dropped := true; dropped; {
		dropped = false
		for _, i := range dispensable {
			if found.faults.has(i) && compare(found.faults.without(i)|all.repairs).same {
				found.faults, dropped = found.faults.without(i), true
			}
		}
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
