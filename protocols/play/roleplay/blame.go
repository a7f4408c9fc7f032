package roleplay

import (
	"math/bits"
	"slices"
)

// suspectsMax is the most unsafe choices whose subsets are all replayed. With more, each is tried alone, and one
// smallest subset is found by elimination.
const suspectsMax = 7

// optionsOf returns what was picked in some choices.
func optionsOf(some []*choice) map[key]string {
	options := map[key]string{}
	for _, c := range some {
		options[c.key] = c.picked.Option
	}
	return options
}

// safeOptions returns the players' safe choices.
func (g *Game) safeOptions() map[key]string {
	return optionsOf(slices.DeleteFunc(slices.Clone(g.run.choices), func(c *choice) bool { return c.picked == nil || c.unsafe() }))
}

// replay runs the round again, and returns what it violates. The unsafe options stand wherever they are still offered, and the safe ones
// wherever they are also still safe. The protocol decides everything else.
func (g *Game) replay(unsafe, safe map[key]string) []Violation {
	r, err := perform(g.script, func(c *choice) bool {
		if option, ok := unsafe[c.key]; ok {
			c.picked = c.Offered(option)
		} else if o := c.Offered(safe[c.key]); o != nil && o.Did == "" {
			c.picked = o
		}
		return false
	})
	if err != nil { // a run that fails is evidence of nothing
		return nil
	}
	return r.violations()
}

// suffice reports whether some of the unsafe choices violate one of the invariants without the others.
func (g *Game) suffice(some []*choice, violated []Violation) bool {
	return slices.ContainsFunc(g.replay(optionsOf(some), g.safeOptions()), func(v Violation) bool {
		return includes(violated, v.Name)
	})
}

// unsafeBut returns the round's unsafe choices, except for some.
func (g *Game) unsafeBut(some ...*choice) []*choice {
	return slices.DeleteFunc(slices.Clone(g.run.choices), func(c *choice) bool { return !c.unsafe() || slices.Contains(some, c) })
}

// blame returns the choices that belong to a smallest set of unsafe ones that causes one of the violations, in their order.
func (g *Game) blame(violated []Violation) []*choice {
	suspects, replays := g.unsafeBut(), map[uint64][]Violation{}
	var blamed uint64
	for _, v := range violated {
		blamed |= smallestSets(len(suspects), func(set uint64) bool {
			if _, done := replays[set]; !done {
				replays[set] = g.replay(optionsOf(members(suspects, set)), g.safeOptions())
			}
			return includes(replays[set], v.Name)
		})
	}
	return members(suspects, blamed)
}

// smallestSets returns the union of the minimal sets of n suspects that suffice. A set has a bit for each suspect.
func smallestSets(n int, suffices func(set uint64) bool) (union uint64) {
	all := uint64(1)<<n - 1
	if n > suspectsMax {
		needed := all
		for i := range n {
			suspect := uint64(1) << i
			if suffices(suspect) {
				union |= suspect
			}
			if suffices(needed &^ suspect) {
				needed &^= suspect
			}
		}
		return union | needed
	}
	var smallest []uint64
	for set := uint64(1); set <= all; set++ { // a set comes after all of its subsets
		if !slices.ContainsFunc(smallest, func(s uint64) bool { return s&set == s }) && suffices(set) {
			smallest = append(smallest, set)
			union |= set
		}
	}
	return union
}

func members(all []*choice, set uint64) (some []*choice) {
	for ; set != 0; set &= set - 1 {
		some = append(some, all[bits.TrailingZeros64(set)])
	}
	return some
}
