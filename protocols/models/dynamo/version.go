package dynamo

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/version"
)

// A Version is one value of a key, with a dotted version vector. The paper combines Dot and Past into one vector clock. Keeping them
// separate lets concurrent puts through the same coordinator remain siblings.
type Version struct {
	Write version.Dot `id:"true"` // the originating put: its client and per-key sequence number
	Value string
	Dot   version.Dot // the coordinator and its per-key counter; never reused
	Past  Past        // the versions that its writer had seen
}

// A Past is a causal context: a set of dots. It cannot be a vector of maximums, because a client that has seen a node's second write may
// not have seen its first.
type Past struct {
	Seen version.Context
	Ages []Age // one per node in Seen, sorted
}

// An Age is the causal depth of a node's latest write: the length of the chain of writes that led to it. It stands in for a timestamp when
// a clock is truncated.
type Age struct {
	Node engine.NodeID
	At   int
}

// clock formats the vector clock as in the paper.
func (v *Version) clock() string { return v.Past.Seen.With(v.Dot).String() }

// covers reports whether v supersedes w, that is, whether v's writer had seen w.
func (v *Version) covers(w *Version) bool { return v.Dot != w.Dot && v.Past.Seen.Has(w.Dot) }

// including returns the context extended with a version and its history.
func (p Past) including(v *Version) Past {
	age := Age{v.Dot.Node, 1}
	for _, a := range v.Past.Ages {
		age.At = max(age.At, a.At+1)
	}
	both := Past{p.Seen.Merge(v.Past.Seen).With(v.Dot), p.Ages}
	for _, a := range append(slices.Clone(v.Past.Ages), age) {
		both.Ages = withAge(both.Ages, a)
	}
	return both
}

// withAge returns a copy of ages that includes a, keeping the greater age for its node.
func withAge(ages []Age, a Age) []Age {
	i := 0
	for i < len(ages) && ages[i].Node < a.Node {
		i++
	}
	ages = slices.Clone(ages)
	if i == len(ages) || ages[i].Node != a.Node {
		return order.Insert(ages, i, a)
	}
	ages[i].At = max(ages[i].At, a.At)
	return ages
}

// truncate keeps the newest most nodes of a context, and the newest most runs of dots for each. Versions that the dropped dots superseded
// can reappear as siblings.
func (p Past) truncate(most int) Past {
	ages := slices.Clone(p.Ages)
	for len(ages) > most {
		oldest := 0
		for i := range ages {
			if ages[i].At < ages[oldest].At {
				oldest = i
			}
		}
		ages = slices.Delete(ages, oldest, oldest+1)
	}
	var left version.Context
	for i, r := range p.Seen {
		later := 0
		for _, o := range p.Seen[i+1:] {
			if o.Node == r.Node {
				later++
			}
		}
		if later < most && slices.ContainsFunc(ages, func(a Age) bool { return a.Node == r.Node }) {
			left = append(left, r)
		}
	}
	return Past{left, ages}
}

// merge returns the versions in either set that no other supersedes, sorted by dot.
func merge(a, b []Version) []Version {
	if len(b) == 0 {
		return a
	}
	all := make([]Version, 0, len(a)+len(b))
	for _, set := range [2][]Version{a, b} {
		for i := range set {
			v := &set[i]
			if covered(v, a) || covered(v, b) {
				continue
			}
			if at, had := slices.BinarySearchFunc(all, v.Dot, func(w Version, d version.Dot) int { return w.Dot.Compare(d) }); !had {
				all = order.Insert(all, at, *v)
			}
		}
	}
	return all
}

func covered(v *Version, by []Version) bool {
	return slices.ContainsFunc(by, func(w Version) bool { return w.covers(v) })
}

// same reports whether two sorted sets have the same versions.
func same(a, b []Version) bool {
	return slices.EqualFunc(a, b, func(v, w Version) bool { return v.Dot == w.Dot })
}

// listed formats values as "a and b".
func listed(vs []Version) string {
	if len(vs) == 0 {
		return "nothing"
	}
	s := ""
	for i := range vs {
		if i > 0 && i < len(vs)-1 {
			s += ", "
		} else if i > 0 {
			s += " and "
		}
		s += engine.Plain(vs[i].Value)
	}
	return s
}

// siblingsText describes the result of a get in a sentence.
func siblingsText(vs []Version) string {
	switch len(vs) {
	case 0:
		return "no value"
	case 1:
		return listed(vs)
	}
	return "the siblings " + listed(vs)
}
