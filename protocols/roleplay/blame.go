package roleplay

import (
	"math/bits"
	"slices"
)

// suspectsMax is the most unsafe choices whose subsets are all replayed. With more, one smallest subset is found by elimination.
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
		return slices.ContainsFunc(violated, func(was Violation) bool { return was.Name == v.Name })
	})
}

// unsafeBut returns the round's unsafe choices, except for some.
func (g *Game) unsafeBut(some ...*choice) []*choice {
	return slices.DeleteFunc(slices.Clone(g.run.choices), func(c *choice) bool { return !c.unsafe() || slices.Contains(some, c) })
}

// blame returns the choices that belong to a smallest set of unsafe ones that causes a violation, in their order.
func (g *Game) blame(violated []Violation) []*choice {
	suspects := g.unsafeBut()
	if len(violated) == 0 {
		return nil
	}
	if len(suspects) > suspectsMax {
		for i := 0; i < len(suspects); {
			if rest := slices.Delete(slices.Clone(suspects), i, i+1); g.suffice(rest, violated) {
				suspects = rest
			} else {
				i++
			}
		}
		return suspects
	}
	var smallest []uint
	blamed := uint(0)
	for set := uint(1); set < 1<<len(suspects); set++ { // a set comes after all of its subsets
		if !slices.ContainsFunc(smallest, func(s uint) bool { return s&set == s }) && g.suffice(members(suspects, set), violated) {
			smallest, blamed = append(smallest, set), blamed|set
		}
	}
	return members(suspects, blamed)
}

func members(all []*choice, set uint) (some []*choice) {
	for ; set != 0; set &= set - 1 {
		some = append(some, all[bits.TrailingZeros(set)])
	}
	return some
}
