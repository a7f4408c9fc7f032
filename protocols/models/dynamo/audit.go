package dynamo

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/audit"
	"quorumlab/protocols/kit/keyed"
)

// dataAudit doesn't count a read of siblings as stale if one of them is up to date.
func dataAudit() engine.Audit {
	a := keyed.Store{Accesses: keyAccesses, Survivors: survivors}.Audit()
	a.Duplicated = duplicated
	return a
}

func survivors(g *engine.Global) func(key, value string) bool {
	versions, retried := surviving(g), map[audit.Write]bool{}
	for _, m := range g.InFlight() {
		switch e := m.Body.(type) {
		case PutMsg: // an earlier attempt, which will make a version of its own
			retried[audit.Write{Key: e.Key, Value: e.Value}] = true
		case Store:
			versions[e.Key] = merge(versions[e.Key], []Version{e.Version})
		case Repair:
			versions[e.Key] = merge(versions[e.Key], e.Versions)
		case Handoff:
			versions[e.Key] = merge(versions[e.Key], e.Versions)
		}
	}
	return func(key, value string) bool {
		return retried[audit.Write{Key: key, Value: value}] || slices.ContainsFunc(versions[key], func(v Version) bool { return v.Value == value })
	}
}

// surviving returns the versions of each key once all nodes are back and have handed off their hints.
func surviving(g *engine.Global) map[string][]Version {
	versions := map[string][]Version{}
	for i, id := range g.IDs {
		var objects []*object
		if n, up := g.Nodes[i].(*node); up {
			objects = n.objects
		} else if d := g.Disk(i); d != nil && id.Letter() == 'n' {
			objects = objectsOn(d)
		}
		for _, o := range objects {
			versions[o.Key] = merge(versions[o.Key], o.all())
		}
	}
	return versions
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
