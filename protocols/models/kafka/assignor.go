package kafka

import (
	"slices"

	"quorumlab/protocols/engine/order"
)

// Values of Params.Assignor.
const (
	byRange      = "range"
	byRoundRobin = "roundrobin"
	bySticky     = "sticky"
)

// A topicPartition identifies a partition. The engine has only topic 0, but the assignors support several topics.
type topicPartition struct{ Topic, Partition int }

// A subscription is what a member reports when it joins the group.
type subscription struct {
	Topics []int
	Owned  []topicPartition // its previous assignment
}

func (s *subscription) subscribesTo(p topicPartition) bool { return slices.Contains(s.Topics, p.Topic) }

// assign assigns each partition to one subscribed member, and returns the assignments by member. partitions holds the partition count of
// each topic; members must be sorted by ID.
func assign(strategy string, partitions []int, members []subscription) [][]topicPartition {
	assignments := make([][]topicPartition, len(members))
	switch strategy {
	case byRoundRobin:
		roundRobin(allPartitions(partitions), members, assignments)
	case bySticky:
		sticky(allPartitions(partitions), members, assignments)
	default:
		for topic, n := range partitions {
			assignRanges(topic, n, members, assignments)
		}
	}
	return assignments
}

func allPartitions(partitions []int) (all []topicPartition) {
	for topic, n := range partitions {
		for i := range n {
			all = append(all, topicPartition{topic, i})
		}
	}
	return all
}

// assignRanges gives each member a contiguous range of a topic's partitions. The first members each get one of the remainder.
func assignRanges(topic, partitions int, members []subscription, assignments [][]topicPartition) {
	var among []int
	for m := range members {
		if members[m].subscribesTo(topicPartition{Topic: topic}) {
			among = append(among, m)
		}
	}
	next := 0
	for k, m := range among {
		share := partitions / len(among)
		if k < partitions%len(among) {
			share++
		}
		for range share {
			assignments[m] = append(assignments[m], topicPartition{topic, next})
			next++
		}
	}
}

// roundRobin assigns the partitions to subscribed members in turn.
func roundRobin(all []topicPartition, members []subscription, assignments [][]topicPartition) {
	m := 0
	for _, p := range all {
		for range members {
			took := members[m].subscribesTo(p)
			if took {
				assignments[m] = append(assignments[m], p)
			}
			if m = (m + 1) % len(members); took {
				break
			}
		}
	}
}

// sticky keeps previous assignments as far as balance allows. Unowned partitions go to the least loaded member, starting with those that
// have the fewest subscribers.
func sticky(all []topicPartition, members []subscription, assignments [][]topicPartition) {
	taken := map[topicPartition]bool{}
	for m := range members {
		for _, p := range members[m].Owned {
			if slices.Contains(all, p) && members[m].subscribesTo(p) && !taken[p] {
				taken[p] = true
				assignments[m] = append(assignments[m], p)
			}
		}
	}
	wanted := func(p topicPartition) (by int) {
		for m := range members {
			if members[m].subscribesTo(p) {
				by++
			}
		}
		return by
	}
	all = slices.Clone(all)
	order.Sort(len(all), func(i, j int) bool {
		a, b := wanted(all[i]), wanted(all[j])
		return a < b || a == b && (all[i].Topic < all[j].Topic || all[i].Topic == all[j].Topic && all[i].Partition < all[j].Partition)
	}, func(i, j int) { all[i], all[j] = all[j], all[i] })
	for _, p := range all {
		if m := leastLoaded(p, members, assignments); !taken[p] && m >= 0 {
			assignments[m] = append(assignments[m], p)
		}
	}
	for moved := true; moved; {
		moved = false
		for _, p := range all {
			from := slices.IndexFunc(assignments, func(s []topicPartition) bool { return slices.Contains(s, p) })
			if to := leastLoaded(p, members, assignments); from >= 0 && len(assignments[to])+1 < len(assignments[from]) {
				assignments[from] = slices.DeleteFunc(assignments[from], func(x topicPartition) bool { return x == p })
				assignments[to] = append(assignments[to], p)
				moved = true
			}
		}
	}
}

// leastLoaded returns the index of the subscriber to p with the fewest partitions, or −1 if there is none.
func leastLoaded(p topicPartition, members []subscription, assignments [][]topicPartition) int {
	found := -1
	for m := range members {
		if members[m].subscribesTo(p) && (found < 0 || len(assignments[m]) < len(assignments[found])) {
			found = m
		}
	}
	return found
}
