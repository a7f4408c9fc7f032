package voldemort

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/keyed"
	"quorumlab/protocols/kit/version"
)

type (
	keyForm struct {
		Key string `arg:"true" min:"1" max:"16"`
	}
	anyKeyForm struct {
		Key string `arg:"true" optional:"true" max:"16" help:"the key; default: all keys"`
	}
	serverForm struct {
		Server engine.NodeID `arg:"true" optional:"true"`
	}
	clientForm struct {
		Client engine.NodeID `arg:"true" optional:"true"`
	}
	valueForm struct {
		Server engine.NodeID `arg:"true"`
		Key    string        `arg:"true" min:"1" max:"16"`
		Value  string        `arg:"true" min:"1" max:"32"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.Measure("siblings", "the largest number of concurrent versions of a key on any server", func(g *engine.Global, f keyForm) (most int64) {
			for i := range g.IDs {
				most = max(most, int64(len(kept(g, i, f.Key))))
			}
			return most
		}).Said("versions of {key}").Labeled("concurrent versions"),
		engine.Measure("slops", "number of slops (hints) waiting for delivery, on one server or all", func(g *engine.Global, f serverForm) (count int64) {
			for id, s := range engine.Each[*server](g) {
				if f.Server == 0 || f.Server == id {
					count += int64(s.slops)
				}
			}
			return count
		}).Said("slops[ on {server}]").Labeled("pending slops"),
		engine.When("has", "whether a server stores a value for a key", func(g *engine.Global, f valueForm) bool {
			return slices.Contains(values(kept(g, slices.Index(g.IDs, f.Server), f.Key)), f.Value)
		}).Said("{server} stores {value} for {key} / {server} does not store {value} for {key}").Labeled("a server stores a value").Aliased("stores"),
		engine.When("agree", "whether all replicas of every key store the same versions", func(g *engine.Global, _ struct{}) bool {
			return agree(g)
		}).Said("the replicas have converged / the replicas have not converged").Labeled("the replicas converge").Aliased("converged"),
		engine.Measure("went-back", "number of reads that returned an older version than the client had already seen", func(g *engine.Global, f clientForm) (count int64) {
			for id, c := range engine.Each[*client](g) {
				if f.Client == 0 || f.Client == id {
					count += wentBack(g, c)
				}
			}
			return count
		}).Said("non-monotonic reads[ by {client}]").Labeled("non-monotonic reads").Aliased("non-monotonic-reads").Now(),
		engine.Measure("overruled", "number of acknowledged puts that were superseded by a write whose client had not seen them", overruled).
			Said("lost updates[ to {key}]").Labeled("lost updates").Aliased("lost-updates"),
	}
}

// kept returns server i's versions of a key, read from its disk if the server is down.
func kept(g *engine.Global, i int, key string) []Version {
	var o object
	if i < 0 {
		return nil
	}
	if s, up := g.Nodes[i].(*server); up {
		return s.has(key)
	}
	if d := g.Disk(i); d != nil && g.IDs[i].Letter() == 'n' {
		d.Get(diskObject+key, &o)
	}
	return o.Versions
}

func agree(g *engine.Global) bool {
	for _, s := range engine.Each[*server](g) {
		for i := range s.objects {
			key := s.objects[i].Key
			var first []Version
			for j, home := range s.ring.preferenceList(key, s.Params.ReplicationFactor) {
				vs := kept(g, slices.Index(g.IDs, home), key)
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

// wentBack counts a client's non-monotonic reads, including those that found nothing although the value was never deleted.
func wentBack(g *engine.Global, c *client) int64 {
	count := c.wentBack
	for i := range c.keys {
		gone := deleted(g, c.keys[i].Key)
		for _, w := range c.keys[i].Vanished {
			if !gone.Has(w) {
				count++
			}
		}
	}
	return int64(count)
}

func deleted(g *engine.Global, key string) (gone version.Context) {
	for _, c := range engine.Each[*client](g) {
		if at, has := c.at(key); has {
			gone = gone.Merge(c.keys[at].Gone)
		}
	}
	return gone
}

// overruled counts lost updates: acknowledged puts that are not in the causal history of any visible version or delete.
func overruled(g *engine.Global, f anyKeyForm) (count int64) {
	for _, c := range engine.Each[*client](g) {
		for i := range c.keys {
			k := c.keys[i]
			if len(k.Done) == 0 || f.Key != "" && f.Key != k.Key {
				continue
			}
			var all []Version
			for j := range g.IDs {
				all = merge(all, kept(g, j, k.Key))
			}
			if c.Params.Resolver == byTime {
				all = resolve(all)
			}
			seen := deleted(g, k.Key)
			for j := range all {
				seen = seen.Merge(all[j].Saw).With(all[j].Write)
			}
			for _, r := range k.Done {
				for n := r.From; n <= r.To; n++ {
					if !seen.Has(version.Dot{Node: r.Node, N: n}) {
						count++
					}
				}
			}
		}
	}
	return count
}

// model is a register per key. Voldemort does not guarantee linearizability, so it is only measured.
func model() *engine.Model {
	m := keyed.Model(func(in any) keyed.Op {
		switch e := in.(type) {
		case Put:
			return keyed.Op{Key: e.Key, Writes: true, Value: e.Value}
		case Delete:
			return keyed.Op{Key: e.Key, Writes: true}
		case Get:
			return keyed.Op{Key: e.Key}
		}
		return keyed.Op{}
	}, func(out any) (string, bool) {
		found, ok := out.(Versioned)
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
