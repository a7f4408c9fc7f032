package story

import (
	"slices"

	"quorumlab/wasm/internal/explain/faults"
)

// causes are the changes that a run's outcome needs.
type causes struct {
	faults, repairs selection
	unnoticed       bool // without any fault, the clients get the same responses at the same times

	// These describe the search: the verdict is good, and every rerun has other faults than these too.
	recovery, hasOthers bool

	partial map[int][]int // for a repair, the faults that it ends only in part. Nothing else would make the steps tell it

	counterOf map[int]string // for a fault that only a counter needs, that counter's name

	latest   selection // the repairs with which the run's changes end, if they end with any
	needless bool      // the whole run has the same outcome without those
}

// selections returns a run's faults and its repairs.
func selections(run *faults.Run) (all causes) {
	n := len(run.Changes)
	all.repairs = selectWhere(n, func(i int) bool { return run.Changes[i].Repair })
	all.faults = selectWhere(n, func(i int) bool { return !run.Changes[i].Repair })
	all.latest = selectWhere(n, func(i int) bool {
		c := &run.Changes[i]
		return i > all.faults.last() && c.At == run.Changes[n-1].At && !c.HealsNothing()
	})
	all.partial = map[int][]int{}
	for i, c := range run.Changes {
		all.partial[i] = slices.DeleteFunc(slices.Clone(c.Ends), func(fault int) bool { return !run.Lasts(fault, c.At) })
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
	found.faults = neededFaults(all, func(faults selection) likeness { return compare(faults.and(all.repairs)) })
	if found.faults == none {
		found.unnoticed = compare(all.repairs).unnoticed
		return found, done
	}
	found.counterOf = map[int]string{}
	for _, i := range found.faults.indexes() {
		if compare(all.faults.without(i).and(all.repairs)).same {
			if l := compare(found.faults.without(i).and(all.repairs)); l.same && l.missing[i] == countersPart {
				found.counterOf[i] = l.counter
			}
		}
	}
	found.repairs = all.repairs
	isNeedless := func(repair int) bool {
		l := compare(found.faults.and(found.repairs.without(repair)))
		if l.same && !l.tellsAll() && !all.latest.has(repair) && slices.ContainsFunc(all.partial[repair], found.faults.has) {
			return !compare(found.faults.and(found.repairs)).tellsAll()
		}
		return l.same
	}
	for _, i := range slices.Backward(all.repairs.indexes()) {
		if i < found.faults.first() || isNeedless(i) {
			found.repairs = found.repairs.without(i)
		}
	}
	if all.latest != none && all.latest.but(found.repairs) == all.latest {
		found.needless = compare(all.faults.and(all.repairs.but(all.latest))).same
	}
	return found, done
}

// neededFaults drops faults for as long as the others still tell the run's story. Where either of two would do, it keeps
// the one that the engine's exact words and times depend on more, or else the earlier one. compare plays some faults with all repairs.
func neededFaults(all causes, compare func(faults selection) likeness) selection {
	var order []int    // in which to drop them
	var decisive []int // without one of these, the whole run has another label
	without := map[int]likeness{}
	for _, i := range slices.Backward(all.faults.indexes()) {
		without[i] = compare(all.faults.without(i))
		if !without[i].same {
			decisive = append(decisive, i)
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
		l := compare(from.without(fault))
		lost := l.missing[fault]
		if lost != 0 && from != all.faults {
			lost &^= compare(from).missing[fault]
		}
		return l.same && lost == 0
	}
	if decisive == nil && !all.hasOthers && compare(none).same { // the others may give the same label to another episode
		return none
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
	// A fault may change a recovery's label only by changing what a needless one does. Then the others tell the whole story without it.
	for _, i := range decisive {
		if rest := needed.without(i); all.recovery && needed != all.faults && rest != none && compare(rest).tellsAll() {
			needed = rest
		}
	}
	return needed
}
