package multileader

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/crdt"
)

type (
	valueForm struct {
		Leader engine.NodeID `arg:"true"`
		Key    string        `arg:"true" min:"1" max:"32"`
		Value  string        `arg:"true" min:"1" max:"32"`
	}
	keyForm struct {
		Key string `arg:"true" min:"1" max:"32"`
	}
	anyKeyForm struct {
		Key string `arg:"true" optional:"true" max:"32" help:"the key; any key by default"`
	}
	countForm struct {
		Leader engine.NodeID `arg:"true"`
		Key    string        `arg:"true" min:"1" max:"32"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.When("has", "whether a leader stores the value in a register or set", func(g *engine.Global, f valueForm) bool {
			o := objectAt(g, f.Leader, f.Key)
			return slices.Contains(o.values(), f.Value) || slices.Contains(o.items(), f.Value)
		}).Said("{key} contains {value} on {leader} / {key} does not contain {value} on {leader}").
			Labeled("a leader stores a value"),
		engine.Measure("siblings", "the largest number of concurrent values that any leader stores for a key", func(g *engine.Global, f keyForm) (most int64) {
			for _, id := range g.IDs {
				most = max(most, int64(len(objectAt(g, id, f.Key).values())))
			}
			return most
		}).Said("siblings of {key}").
			Labeled("siblings"),
		engine.Measure("overruled", "how many acknowledged writes were discarded in favor of a write that had not seen them", overruled).
			Said("acknowledged writes[ to {key}] lost to conflicts").
			Labeled("writes lost to conflicts").Aliased("discarded"),
		engine.When("agree", "whether all running leaders store the same values", agree).Said("all leaders agree[ on {key}] / the leaders disagree[ on {key}]").
			Labeled("the leaders converge").Aliased("converged"),
		engine.Measure("count", "the value of a counter on a leader", func(g *engine.Global, f countForm) int64 {
			return int64(objectAt(g, f.Leader, f.Key).Counter.Value())
		}).Said("the {key} counter on {leader}").
			Labeled("counter value"),
	}
}

// objectAt returns a leader's object for a key, from its disk if the leader is down.
func objectAt(g *engine.Global, id engine.NodeID, key string) (o *Object) {
	o = &Object{Key: key}
	for i := range g.IDs {
		if g.IDs[i] != id || id.Letter() != 'n' {
			continue
		}
		if n, up := g.Nodes[i].(*leader); up {
			return &n.object(key).Object
		}
		if d := g.Disk(i); d != nil {
			d.Get(diskObject+key, o)
		}
	}
	return o
}

// overruled counts the acknowledged writes that are not stored on any leader, and that no stored write has seen.
func overruled(g *engine.Global, f anyKeyForm) (count int64) {
	for _, c := range engine.Each[*client](g) {
		for _, w := range c.wrote {
			if (f.Key == "" || f.Key == w.Key) && w.overruled(g) {
				count++
			}
		}
	}
	return count
}

func (w *change) overruled(g *engine.Global) bool {
	return !anyReplica(g, w.Key, func(o *Object) bool {
		return slices.ContainsFunc(o.writes(), func(x crdt.Write) bool { return x.Seen.Has(w.Name) })
	})
}

// anyReplica reports whether a condition holds for a key at some leader, up or down. In an audit, states in flight count too.
func anyReplica(g *engine.Global, key string, holds func(*Object) bool) bool {
	for i, id := range g.IDs {
		if id.Letter() == 'n' && (g.Nodes[i] != nil || g.Disk(i) != nil) && holds(objectAt(g, id, key)) {
			return true
		}
	}
	return slices.ContainsFunc(objectsInFlight(g, key), holds)
}

func agree(g *engine.Global, f anyKeyForm) bool {
	var first engine.NodeID
	for id, n := range engine.Each[*leader](g) {
		if first == 0 {
			first = id
		}
		for _, o := range n.objects {
			if f.Key != "" && f.Key != o.Key {
				continue
			}
			for _, m := range engine.Each[*leader](g) {
				if !o.same(&m.object(o.Key).Object) {
					return false
				}
			}
		}
	}
	return first != 0
}
