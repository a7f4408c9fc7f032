package main

import (
	"slices"
	"time"
)

const (
	noGossip  = "no-gossip"
	overwrite = "overwrite"
)

const replicateInterval = 2 * time.Second

// gSet is a grow-only set, the simplest state-based CRDT. Each node regularly sends its whole set to the others, which
// merge it into theirs. It needs no acknowledgements, because the next round makes up for a lost message.
func gSet(n *node, bug string) {
	elements := []int{} // sorted, without duplicates

	insert := func(element int) {
		if i, found := slices.BinarySearch(elements, element); !found {
			elements = slices.Insert(elements, i, element)
		}
	}

	n.every(replicateInterval, func() {
		if bug == noGossip {
			return // each node knows only what its own clients added
		}
		for _, peer := range n.peers() {
			n.send(peer, fields{"type": "replicate", "elements": elements})
		}
	})

	handle(n, "replicate", func(r struct{ Elements []int }) (fields, error) {
		if bug == overwrite {
			elements = r.Elements // this drops the elements that the sender has not received
			return nil, nil
		}
		for _, element := range r.Elements {
			insert(element)
		}
		return nil, nil
	})

	handle(n, "add", func(r struct{ Element int }) (fields, error) {
		insert(r.Element)
		return nil, nil
	})

	handle(n, "read", func(struct{}) (fields, error) { return fields{"value": elements}, nil })
}
