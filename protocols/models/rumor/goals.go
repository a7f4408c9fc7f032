package rumor

import (
	"slices"

	"quorumlab/protocols/engine"
)

type siteForm struct {
	Site engine.NodeID `arg:"true"`
}

// once checks that each site is infected at most once, which guarantees that the rumor dies out.
type once struct{ Heard []engine.NodeID }

func (o *once) Observe(at engine.NodeID, _ any) error {
	i, again := slices.BinarySearch(o.Heard, at)
	if again {
		return engine.Violated("%v was infected by the same rumor twice", at)
	}
	o.Heard = slices.Insert(o.Heard, i, at)
	return nil
}

func goals() []engine.Goal {
	return []engine.Goal{
		engine.When("everyone", "whether every site has received the rumor", func(g *engine.Global, _ struct{}) bool { return unaware(g) == 0 }).
			Labeled("every site has the rumor").Said("every site has received the rumor / some site has not received the rumor"),
		engine.When("heard", "whether a site has received the rumor", func(g *engine.Global, f siteForm) bool {
			i := slices.Index(g.IDs, f.Site)
			return i >= 0 && knows(g, i)
		}).Labeled("a site has the rumor").Said("{site} has received the rumor / {site} has not received the rumor"),
		engine.When("over", "whether the rumor has died out", func(g *engine.Global, _ struct{}) bool {
			return spreading(g) == 0 && anyKnows(g)
		}).Labeled("the rumor dies out").Said("the rumor has died out / the rumor is still spreading, or no site has it").Aliased("died-out").Now(),
		engine.Measure("spreading", "how many sites are spreading the rumor", func(g *engine.Global, _ struct{}) int64 { return spreading(g) }).
			Labeled("infective sites").Said("sites that are spreading the rumor").Now(),
		engine.Measure("residue", "how many sites have not received the rumor", func(g *engine.Global, _ struct{}) int64 { return unaware(g) }).
			Labeled("residue (sites not reached)").Said("sites that have not received the rumor"),
		engine.Measure("traffic", "how many times the rumor has been sent", traffic).
			Labeled("rumor messages sent").Said("messages that carried the rumor"),
		engine.Measure("rounds", "how many cycles passed between the first and the latest infection", rounds).
			Labeled("cycles to the latest infection").Said("cycles from the first to the latest infection"),
	}
}

// knows reports whether a site has the rumor. For a crashed site it reads the disk.
func knows(g *engine.Global, i int) bool {
	if s, up := g.Nodes[i].(*site); up {
		return s.Knows
	}
	var known bool
	if d := g.Disk(i); d != nil {
		d.Get(onDisk, &known)
	}
	return known
}

func anyKnows(g *engine.Global) bool {
	for i := range g.IDs {
		if knows(g, i) {
			return true
		}
	}
	return false
}

func unaware(g *engine.Global) (n int64) {
	for i := range g.IDs {
		if removed := g.Nodes[i] == nil && g.Disk(i) == nil; !removed && !knows(g, i) {
			n++
		}
	}
	return n
}

func spreading(g *engine.Global) (n int64) {
	for _, s := range engine.Each[*site](g) {
		if s.Hot {
			n++
		}
	}
	return n
}

func traffic(g *engine.Global, _ struct{}) (n int64) {
	for _, s := range engine.Each[*site](g) {
		n += int64(s.Sent)
	}
	return n
}

func rounds(g *engine.Global, _ struct{}) int64 {
	first, last := -1, -1
	for _, s := range engine.Each[*site](g) {
		if !s.Knows {
			continue
		}
		if first < 0 || s.Second < first {
			first = s.Second
		}
		last = max(last, s.Second)
	}
	return int64(last - first)
}
