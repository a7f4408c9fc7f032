package voldemort

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/audit"
	"quorumlab/protocols/kit/keyed"
)

// dataAudit doesn't count a read of siblings as stale if one of them is up to date.
func dataAudit() engine.Audit {
	a := keyed.Store{Accesses: keyAccesses, Survivors: survivors}.Audit()
	failed := a.FailedButApplied
	a.Duplicated = duplicated
	a.FailedButApplied = func(g *engine.Global, ops []engine.Op) []engine.Harm { // a key that a delete found missing is not its doing
		return failed(g, slices.DeleteFunc(slices.Clone(ops), func(o engine.Op) bool { return o.Out == any(Missing{}) }))
	}
	return a
}

// surviving returns the versions of each key once all servers are back and have pushed their slops.
func surviving(g *engine.Global) map[string][]Version {
	objects, slops := make([][]*object, len(g.IDs)), map[string][]Slop{}
	for i, id := range g.IDs {
		if s, up := g.Nodes[i].(*server); up {
			objects[i] = s.objects
		} else if d := g.Disk(i); d != nil && id.Letter() == 'n' {
			objects[i] = objectsOn(d)
		}
		for _, o := range objects[i] {
			slops[o.Key] = append(slops[o.Key], o.Slops...)
		}
	}
	versions := map[string][]Version{}
	offer := func(key string, at engine.NodeID, v Version) {
		if !slices.ContainsFunc(slops[key], func(e Slop) bool { return e.Delete && e.For == at && e.Version.Clock.Covers(v.Clock) }) {
			versions[key] = merge(versions[key], []Version{v})
		}
	}
	for i, id := range g.IDs {
		for _, o := range objects[i] {
			for _, v := range o.Versions {
				offer(o.Key, id, v)
			}
			for _, e := range o.Slops {
				if !e.Delete {
					offer(o.Key, e.For, e.Version)
				}
			}
		}
	}
	return versions
}

func survivors(g *engine.Global) func(key, value string) bool {
	versions, resolves := surviving(g), false
	for _, m := range g.InFlight() {
		var key string
		var s Slop
		switch e := m.Body.(type) {
		case PutMsg:
			key, s = e.Key, Slop{Version: e.Version}
		case Keep:
			key, s = e.Key, e.Slop
		case UpdateSlop:
			key, s = e.Key, e.Slop
		}
		if key != "" && !s.Delete {
			versions[key] = merge(versions[key], []Version{s.Version})
		}
	}
	for _, c := range engine.Each[*client](g) {
		resolves = c.Params.Resolver == byTime
	}
	return func(key, value string) bool {
		shown := versions[key]
		if resolves {
			shown = resolve(shown)
		}
		return value == "" && len(shown) == 0 || slices.Contains(values(shown), value)
	}
}

func duplicated(g *engine.Global, ops []engine.Op) []engine.Harm {
	versions := surviving(g)
	return audit.RepeatedSiblings(ops, keyAccesses, func(key string) (siblings []audit.Sibling) {
		for _, v := range versions[key] {
			siblings = append(siblings, audit.Sibling{Value: v.Value, Client: v.Write.Node, Put: v.Write.N})
		}
		return siblings
	})
}
