package kafka

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
)

func formatAssignment(assignment [][]topicPartition) string {
	var all []string
	for _, s := range assignment {
		var ps []string
		for _, p := range s {
			ps = append(ps, fmt.Sprintf("t%dp%d", p.Topic, p.Partition))
		}
		all = append(all, strings.Join(ps, " "))
	}
	return strings.Join(all, " | ")
}

func parsePartitions(s string) (ps []topicPartition) {
	for _, w := range strings.Fields(s) {
		var p topicPartition
		fmt.Sscanf(w, "t%dp%d", &p.Topic, &p.Partition)
		ps = append(ps, p)
	}
	return ps
}

// The examples come from Kafka's RangeAssignor, RoundRobinAssignor and StickyAssignor.
// A | separates members, and owned is their previous assignment.
func TestAssignorsMatchKafkasExamples(t *testing.T) {
	all := func(n int) []int { return []int{0, 1, 2, 3}[:n] }
	for _, c := range []struct {
		strategy   string
		partitions []int
		topics     [][]int
		owned      string
		want       string
	}{
		{byRange, []int{3, 3}, [][]int{all(2), all(2)}, "", "t0p0 t0p1 t1p0 t1p1 | t0p2 t1p2"},
		{byRoundRobin, []int{3, 3}, [][]int{all(2), all(2)}, "", "t0p0 t0p2 t1p1 | t0p1 t1p0 t1p2"},
		{byRoundRobin, []int{2, 2, 2, 2}, [][]int{all(4), all(4), all(4)}, "", "t0p0 t1p1 t3p0 | t0p1 t2p0 t3p1 | t1p0 t2p1"},
		{byRoundRobin, []int{2, 2, 2, 2}, [][]int{all(4), all(4)}, "", "t0p0 t1p0 t2p0 t3p0 | t0p1 t1p1 t2p1 t3p1"},
		{bySticky, []int{2, 2, 2, 2}, [][]int{all(4), all(4), all(4)}, "", "t0p0 t1p1 t3p0 | t0p1 t2p0 t3p1 | t1p0 t2p1"},
		{bySticky, []int{2, 2, 2, 2}, [][]int{all(4), all(4)}, "t0p0 t1p1 t3p0 | t1p0 t2p1", "t0p0 t1p1 t3p0 t2p0 | t1p0 t2p1 t0p1 t3p1"},
		{byRoundRobin, []int{1, 2, 3}, [][]int{all(1), all(2), all(3)}, "", "t0p0 | t1p0 | t1p1 t2p0 t2p1 t2p2"},
		{byRoundRobin, []int{1, 2, 3}, [][]int{all(2), all(3)}, "", "t0p0 t1p1 | t1p0 t2p0 t2p1 t2p2"},
		{bySticky, []int{1, 2, 3}, [][]int{all(1), all(2), all(3)}, "", "t0p0 | t1p0 t1p1 | t2p0 t2p1 t2p2"},
		{bySticky, []int{1, 2, 3}, [][]int{all(2), all(3)}, "t1p0 t1p1 | t2p0 t2p1 t2p2", "t1p0 t1p1 t0p0 | t2p0 t2p1 t2p2"},
	} {
		members := make([]subscription, len(c.topics))
		for i := range members {
			members[i].Topics = c.topics[i]
			if c.owned != "" {
				members[i].Owned = parsePartitions(strings.Split(c.owned, "|")[i])
			}
		}
		if got := formatAssignment(assign(c.strategy, c.partitions, members)); got != c.want {
			t.Errorf("%s, partitions %v, topics %v: %s; expected %s", c.strategy, c.partitions, c.topics, got, c.want)
		}
	}
}

func TestAssignmentsAreCompleteDisjointAndBalanced(t *testing.T) {
	for seed := range uint64(300) {
		r := engine.Stream(seed, 0, 0, 0)
		partitions, members := r.IntN(12), make([]subscription, 1+r.IntN(6))
		for i := range members {
			members[i].Topics = []int{0}
			for range r.IntN(8) {
				members[i].Owned = append(members[i].Owned, topicPartition{0, r.IntN(14)})
			}
		}
		for _, strategy := range []string{byRange, byRoundRobin, bySticky} {
			owners, least, most := map[topicPartition]int{}, partitions, 0
			assignment := assign(strategy, []int{partitions}, members)
			for _, s := range assignment {
				least, most = min(least, len(s)), max(most, len(s))
				for _, p := range s {
					owners[p]++
				}
			}
			for i := range partitions {
				if owners[topicPartition{0, i}] != 1 {
					t.Fatalf("%s, seed %d: partition %d has %d owners: %s", strategy, seed, i, owners[topicPartition{0, i}], formatAssignment(assignment))
				}
			}
			if len(owners) != partitions || most > least+1 {
				t.Fatalf("%s, seed %d: %s", strategy, seed, formatAssignment(assignment))
			}
		}
	}
}
