package quorum

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/keyed"
	"quorumlab/protocols/kit/register"
)

func auditor() engine.Audit {
	return keyed.Store{Accesses: register.Model().Accesses, Survivors: survivors}.Audit()
}

// survivors accepts the values that are the newest in some read quorum. With sloppy quorums, that may include fallback replicas.
func survivors(g *engine.Global) func(_, value string) bool {
	p := paramsOf(g)
	var copies []Copy
	for i, id := range g.IDs {
		if id.Letter() != 'n' || id.Index() > p.N && !p.Standins {
			continue
		}
		var c Copy
		if r, up := g.Nodes[i].(*replica); up {
			c = r.copy
		} else if d := g.Disk(i); d != nil {
			d.Get(onDisk, &c)
		} else {
			continue
		}
		for _, m := range g.InFlight() {
			if w, ok := m.Body.(Write); ok && m.To == id && c.Number.compare(w.Copy.Number) < 0 {
				c = w.Copy
			}
		}
		copies = append(copies, c)
	}
	return func(_, value string) bool {
		return slices.ContainsFunc(copies, func(c Copy) bool {
			notNewer := 0
			for _, other := range copies {
				if other.Number.compare(c.Number) <= 0 {
					notNewer++
				}
			}
			return c.Value == value && notNewer >= min(p.R, len(copies))
		})
	}
}

// paramsOf returns the settings of a running node. If there is none, it assumes that any one replica can serve a read.
func paramsOf(g *engine.Global) Params {
	for _, n := range g.Nodes {
		switch n := n.(type) {
		case *replica:
			return n.Params
		case *client:
			return n.Params
		}
	}
	return Params{R: 1, Standins: true}
}
