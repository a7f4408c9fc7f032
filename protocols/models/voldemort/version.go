package voldemort

import (
	"cmp"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/version"
)

// A Version is one value of a key. Its vector clock counts the writes that each server has accepted as master, as far as the writer knew.
type Version struct {
	Value string
	Clock version.Context
	At    engine.Time // timestamp, by the client's clock

	// These fields identify the put and its history for monitors and goals. Voldemort has no equivalent.
	Write version.Dot     `id:"true"` // the originating put: its client and per-key sequence number
	Saw   version.Context `id:"true"` // the puts that its writer had seen, transitively
}

// incremented returns the version with the master's clock entry incremented.
func (v Version) incremented(master engine.NodeID) Version {
	v.Clock = v.Clock.With(v.Clock.Next(master))
	return v
}

// compare orders siblings. One put can appear twice, with different clocks.
func (v *Version) compare(w *Version) int {
	return cmp.Or(v.Write.Compare(w.Write), strings.Compare(v.Clock.String(), w.Clock.String()))
}

// obsolete returns a stored version whose clock is equal to or later than v's, or nil. Treating equal clocks as obsolete stops two clients
// from writing different values under one clock (VectorClockUtils.compare).
func obsolete(v *Version, had []Version) *Version {
	for i := range had {
		if had[i].Clock.Covers(v.Clock) {
			return &had[i]
		}
	}
	return nil
}

// with returns the set with v added and the versions that v supersedes removed. v must not be obsolete.
func with(set []Version, v *Version) []Version {
	left := make([]Version, 0, len(set)+1)
	at := 0
	for i := range set {
		if v.Clock.Covers(set[i].Clock) {
			continue
		}
		if left = append(left, set[i]); set[i].compare(v) < 0 {
			at = len(left)
		}
	}
	return order.Insert(left, at, *v)
}

// merge returns the versions in either set that are not obsolete.
func merge(a, b []Version) []Version {
	for i := range b {
		if obsolete(&b[i], a) == nil {
			a = with(a, &b[i])
		}
	}
	return a
}

// resolve picks the sibling with the latest client timestamp (TimeBasedInconsistencyResolver).
func resolve(siblings []Version) []Version {
	last := 0
	for i := range siblings {
		if siblings[i].At > siblings[last].At {
			last = i
		}
	}
	return siblings[min(last, len(siblings)):min(last+1, len(siblings))]
}

// same reports whether two sorted sets have the same versions.
func same(a, b []Version) bool {
	for i := range a {
		if len(a) != len(b) || !a[i].is(&b[i]) {
			return false
		}
	}
	return len(a) == len(b)
}

// is reports whether two versions come from the same put and have the same clock.
func (v *Version) is(w *Version) bool { return v.Write == w.Write && v.Clock.Equal(w.Clock) }
