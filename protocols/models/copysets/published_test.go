package copysets

import (
	"math"
	"testing"

	"quorumlab/protocols/engine"
)

// As in the paper, 1% of 5,000 machines don't come back after a power outage. Each stores 8,000 chunks, and each chunk has 3 replicas.
const (
	machines = 5000
	dark     = machines / 100
	copies   = 3
	chunks   = machines * 8000 / copies
	times    = 1024 // power outages
)

// outages records, for each machine, the power outages in which it fails: as a list and as a bitmap.
type outages struct {
	list [machines + 1][]int
	bits [machines + 1][times / 64]uint64
}

func randomOutages(r *engine.Rand) *outages {
	o, row := new(outages), cluster()
	for cut := range times {
		for i := range dark {
			j := i + r.IntN(len(row)-i)
			row[i], row[j] = row[j], row[i]
			id := row[i].Index()
			o.list[id] = append(o.list[id], cut)
			o.bits[id][cut/64] |= 1 << (cut % 64)
		}
	}
	return o
}

// eachLoss calls f with each outage in which every machine in set fails.
func (o *outages) eachLoss(set []engine.NodeID, f func(cut int)) {
	b, c := &o.bits[set[1].Index()], &o.bits[set[2].Index()]
	for _, cut := range o.list[set[0].Index()] {
		if b[cut/64]&c[cut/64]>>(cut%64)&1 != 0 {
			f(cut)
		}
	}
}

func cluster() []engine.NodeID {
	ids := make([]engine.NodeID, machines)
	for i := range ids {
		ids[i] = engine.ID('n', i+1)
	}
	return ids
}

// lossProbability is the closed-form probability that an outage destroys at least one of the given number of copysets.
func lossProbability(sets int) float64 { return 1 - math.Pow(1-setLossProbability(), float64(sets)) }

// setLossProbability is the probability that an outage destroys one given copyset.
func setLossProbability() float64 {
	p := 1.0
	for i := range copies {
		p *= float64(dark-i) / float64(machines-i)
	}
	return p
}

func near(t *testing.T, what string, got, want float64) {
	t.Helper()
	t.Logf("%s: %.6g, expected %.6g", what, got, want)
	if math.Abs(got-want) > want/50 {
		t.Errorf("%s: %.6g is more than 2%% away from %.6g", what, got, want)
	}
}

// The paper's abstract truncates these to 0.15% and 0.78%. The test applies the same outages to many placements.
func TestCopysetsMatchThePublishedLossProbability(t *testing.T) {
	for _, c := range []struct {
		scatter, placements int
		published           float64
	}{{2, 6000, .00157}, {10, 1200, .00781}} {
		r := engine.Stream(1, 0, 0, 0)
		all, o, losses, sets := cluster(), randomOutages(&r), 0, 0
		var seen [times]int // for each outage, the last placement that lost data in it
		for n := range c.placements {
			placed := makeCopysets(all, copies, c.scatter, r.IntN)
			for _, set := range placed {
				o.eachLoss(set, func(cut int) {
					if seen[cut] != n+1 {
						seen[cut] = n + 1
						losses++
					}
				})
			}
			sets = len(placed)
		}
		sampled := float64(losses) / float64(c.placements*times)
		near(t, "sampled loss rate vs. the paper", sampled, c.published)
		near(t, "sampled loss rate vs. the closed form", sampled, lossProbability(sets))
	}
}

// Only 1 outage in 280,000 loses nothing, which is too rare to sample, so the test also counts the chunks lost per outage.
func TestRandomPlacementLosesDataInAlmostEveryOutage(t *testing.T) {
	r := engine.Stream(1, 0, 0, 0)
	all, o, set := cluster(), randomOutages(&r), make([]engine.NodeID, 0, copies)
	lost, from := 0, map[int]bool{}
	for range chunks {
		o.eachLoss(randomSet(set, all, copies, r.IntN), func(cut int) {
			lost++
			from[cut] = true
		})
	}
	if len(from) != times {
		t.Errorf("%d of %d outages lose data", len(from), times)
	}
	near(t, "chunks lost per outage", float64(lost)/times, setLossProbability()*chunks)
	if p := lossProbability(chunks); math.Abs(p-.999996) > .0000005 {
		t.Errorf("the closed form gives %.7f", p)
	}
}
