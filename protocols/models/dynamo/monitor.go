package dynamo

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/version"
)

// Facts that clients and nodes report to the monitors. They identify a put by client and sequence number, because neither its value nor its
// clock is unique.
type (
	// Asked reports that a client sent a put after seeing the puts in Saw.
	Asked struct {
		Key   string
		Write version.Dot   `id:"true"`
		Saw   []version.Dot `id:"true"`
	}
	// Dropped reports that one version was discarded in favor of another.
	Dropped struct {
		Key             string
		Write, For      version.Dot `id:"true"`
		Value, ForValue string
	}
	// Kept reports that a node has persisted a version.
	Kept struct {
		Key   string
		Write version.Dot `id:"true"`
	}
	// Left reports that a node deleted a version after handing it off.
	Left struct {
		Key   string
		Write version.Dot `id:"true"`
	}
	// Acked reports that a put was acknowledged as stored on W nodes.
	Acked struct {
		Key   string
		Write version.Dot `id:"true"`
		Value string
		W     int
	}
)

func observeDropped(key string, was, came, left []Version, out *engine.Out) {
	for _, set := range [2][]Version{was, came} {
		for _, v := range set {
			if slices.ContainsFunc(left, func(w Version) bool { return w.Dot == v.Dot && w.Write == v.Write }) {
				continue
			}
			for _, by := range [2][]Version{was, came} {
				for _, w := range by {
					if w.covers(&v) || w.Dot == v.Dot && w.Write != v.Write {
						out.Observe(Dropped{key, v.Write, w.Write, v.Value, w.Value})
					}
				}
			}
		}
	}
}

func observeKept(key string, vs []Version, out *engine.Out) {
	for _, v := range vs {
		out.Observe(Kept{key, v.Write})
	}
}

func observeLeft(o *object, gone []Version, out *engine.Out) {
	if !out.Observes() {
		return
	}
	for _, v := range gone {
		if !slices.ContainsFunc(o.all(), func(w Version) bool { return w.Write == v.Write }) {
			out.Observe(Left{o.Key, v.Write})
		}
	}
}

func monitors() []engine.Monitor {
	return []engine.Monitor{
		{Name: "nothing unseen is dropped", Title: "A version is replaced only by one whose writer had seen it",
			Counterpart: engine.Counterpart{Counter: "lost-writes"},
			New:         func() engine.Observer { return &causalityMonitor{Saw: map[put]version.Context{}} }},
		{Name: "durable", Title: "An acknowledged put is stored on W nodes, and no node drops its copy too early",
			Counterpart: engine.Counterpart{Counter: "lost-writes"},
			New:         func() engine.Observer { return &durabilityMonitor{Keys: map[string]*copies{}} }},
	}
}

// A causalityMonitor tracks the causal history of each put: the puts that its writer had seen, transitively.
type causalityMonitor struct{ Saw map[put]version.Context }

type put struct {
	Key   string
	Write version.Dot
}

func (u *causalityMonitor) Observe(_ engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Asked:
		if _, again := u.Saw[put{f.Key, f.Write}]; again {
			return nil
		}
		var all version.Context
		for _, w := range f.Saw {
			all = all.Merge(u.Saw[put{f.Key, w}]).With(w)
		}
		u.Saw[put{f.Key, f.Write}] = all
	case Dropped:
		if f.Write != f.For && !u.Saw[put{f.Key, f.For}].Has(f.Write) {
			return engine.Violated("%s was discarded in favor of %s, whose writer had never seen it", engine.Plain(f.Value), engine.Plain(f.ForValue))
		}
	}
	return nil
}

// A durabilityMonitor tracks which nodes store each put.
type durabilityMonitor struct{ Keys map[string]*copies }

// copies tracks the puts of one key.
type copies struct {
	Replaced version.Context // superseded puts, which need not be stored
	Left     []copied
}

type copied struct {
	Write version.Dot
	Value string
	W     int // the W with which it was acknowledged; 0 if it was not
	At    []engine.NodeID
}

func (d *durabilityMonitor) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Dropped:
		k := d.of(f.Key)
		k.Replaced = k.Replaced.With(f.Write)
		k.Left = slices.DeleteFunc(k.Left, func(c copied) bool { return c.Write == f.Write })
	case Kept:
		if c := d.of(f.Key).copied(f.Write); c != nil && !slices.Contains(c.At, at) {
			c.At = append(c.At, at)
			slices.Sort(c.At)
		}
	case Left:
		if c := d.of(f.Key).copied(f.Write); c != nil {
			c.At = slices.DeleteFunc(c.At, func(id engine.NodeID) bool { return id == at })
			return c.check()
		}
	case Acked:
		if c := d.of(f.Key).copied(f.Write); c != nil {
			c.Value, c.W = f.Value, max(c.W, f.W)
			return c.check()
		}
	}
	return nil
}

func (d *durabilityMonitor) of(key string) *copies {
	if d.Keys[key] == nil {
		d.Keys[key] = &copies{}
	}
	return d.Keys[key]
}

// copied returns the record of a put, or nil if the put has been superseded.
func (k *copies) copied(write version.Dot) *copied {
	if k.Replaced.Has(write) {
		return nil
	}
	i := slices.IndexFunc(k.Left, func(c copied) bool { return c.Write == write })
	if i < 0 {
		i = len(k.Left)
		k.Left = append(k.Left, copied{Write: write})
	}
	return &k.Left[i]
}

func (c *copied) check() error {
	if len(c.At) < c.W {
		return engine.Violated("%v's put of %s was acknowledged with W=%d, but it is stored on %s", c.Write.Node, engine.Plain(c.Value), c.W, say.Count(len(c.At), "node", "nodes"))
	}
	return nil
}
