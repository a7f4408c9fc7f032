package dynamo

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/keyed"
)

type (
	keyForm struct {
		Key string `arg:"true" min:"1" max:"16"`
	}
	nodeForm struct {
		Node engine.NodeID `arg:"true" optional:"true"`
	}
	valueForm struct {
		Node  engine.NodeID `arg:"true"`
		Key   string        `arg:"true" min:"1" max:"16"`
		Value string        `arg:"true" min:"1" max:"32"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.Measure("siblings", "the largest number of concurrent versions of a key on any node", func(g *engine.Global, f keyForm) (most int64) {
			for i := range g.IDs {
				most = max(most, int64(len(kept(g, i, f.Key).all())))
			}
			return most
		}).Said("versions of {key}").Labeled("siblings"),
		engine.Measure("hints", "number of hinted replicas waiting for handoff, on one node or all", func(g *engine.Global, f nodeForm) (count int64) {
			for id, n := range engine.Each[*node](g) {
				if f.Node == 0 || f.Node == id {
					count += int64(n.hints())
				}
			}
			return count
		}).Said("hinted replicas[ on {node}]").Labeled("hinted replicas"),
		engine.When("has", "whether a node stores a value for a key", func(g *engine.Global, f valueForm) bool {
			return slices.ContainsFunc(kept(g, slices.Index(g.IDs, f.Node), f.Key).all(), func(v Version) bool { return v.Value == f.Value })
		}).Said("{node} stores {value} for {key} / {node} does not store {value} for {key}").Labeled("a node stores a value").Aliased("stores"),
		engine.When("agree", "whether all replicas of every key store the same versions", func(g *engine.Global, _ struct{}) bool {
			return agree(g)
		}).Said("the replicas have converged / the replicas have not converged").Labeled("the replicas converge").Aliased("converged"),
		engine.Measure("moved", "number of replicas that moved to another node in the last membership change", func(g *engine.Global, _ struct{}) (count int64) {
			for _, n := range engine.Each[*node](g) {
				count += int64(n.moved)
			}
			return count
		}).Said("replicas moved").Labeled("replicas moved"),
		engine.Measure("balance", "load balancing efficiency: the mean number of keys per node, as a percentage of the maximum", func(g *engine.Global, _ struct{}) int64 {
			all, most, nodes := 0, 0, 0
			for id, n := range engine.Each[*node](g) {
				if !n.isIn(id) {
					continue
				}
				own := 0
				for i := range n.objects {
					if len(n.objects[i].Versions) > 0 {
						own++
					}
				}
				all, most, nodes = all+own, max(most, own), nodes+1
			}
			if most == 0 {
				return 100
			}
			return int64(100 * all / (nodes * most))
		}).Said("load balancing efficiency in %").Labeled("load balancing efficiency"),
	}
}

// kept returns node i's object for a key, read from its disk if the node is down.
func kept(g *engine.Global, i int, key string) *object {
	o := &object{}
	if i < 0 {
		return o
	}
	if n, up := g.Nodes[i].(*node); up {
		if at, has := n.at(key); has {
			return n.objects[at]
		}
	} else if d := g.Disk(i); d != nil && g.IDs[i].Letter() == 'n' {
		d.Get(diskObject+key, &o.record)
	}
	return o
}

// hints returns the number of hinted versions, counted once per target node.
func (n *node) hints() (count int) {
	for _, d := range n.hintCounts {
		count += d.Versions
	}
	return count
}

func agree(g *engine.Global) bool {
	for _, n := range engine.Each[*node](g) {
		for i := range n.objects {
			key := n.objects[i].Key
			var first []Version
			for j, home := range n.preferenceList(key) {
				vs := kept(g, slices.Index(g.IDs, home), key).Versions
				if j == 0 {
					first = vs
				}
				if !same(first, vs) {
					return false
				}
			}
		}
	}
	return true
}

// model is a register per key. Dynamo does not guarantee linearizability, so it is only measured.
func model() *engine.Model {
	m := keyed.Model(func(in any) keyed.Op {
		switch e := in.(type) {
		case Put:
			return keyed.Op{Key: e.Key, Writes: true, Value: e.Value}
		case Get:
			return keyed.Op{Key: e.Key}
		}
		return keyed.Op{}
	}, func(out any) (string, bool) {
		found, ok := out.(Objects)
		switch len(found.Values) {
		case 0:
			return "", ok
		case 1:
			return found.Values[0], ok
		}
		return say.Sprintf("%d siblings", len(found.Values)), ok // matches no register value
	})
	m.Measured, m.Accesses = true, keyAccesses
	return m
}
