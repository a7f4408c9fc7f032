package main

const noRetry = "no-retry"

// broadcast spreads each value to every node (challenges 3a to 3e).
//
// It ignores the suggested topology and uses a star: the first node is the hub, and the only neighbor of all the others.
// So a value arrives in two hops, where a grid of 25 nodes needs up to eight. The price is that values wait while the hub
// is cut off. They are kept in memory, and a crash loses them.
func broadcast(n *node, bug string) {
	messages := []int{}
	seen := map[int]bool{} // the same values as messages

	gossip := newOutbox(n, func(batch []int) fields {
		return fields{"type": "gossip", "from": n.id, "messages": batch}
	})
	if bug == noRetry {
		gossip.retry = false // a batch that a partition drops is gone for good
	}

	learn := func(value int, from string) {
		if seen[value] {
			return
		}
		seen[value] = true
		messages = append(messages, value)
		for _, neighbor := range starNeighbors(n) {
			if neighbor != from {
				gossip.add(neighbor, value)
			}
		}
	}

	handle(n, "topology", func(struct{}) (fields, error) { return nil, nil })

	handle(n, "broadcast", func(r struct{ Message int }) (fields, error) {
		learn(r.Message, n.id)
		return nil, nil
	})

	handle(n, "gossip", func(r gossipRequest) (fields, error) {
		for _, value := range r.Messages {
			learn(value, r.From)
		}
		return nil, nil
	})

	handle(n, "read", func(struct{}) (fields, error) { return fields{"messages": messages}, nil })
}

type gossipRequest struct {
	From     string
	Messages []int
}

func starNeighbors(n *node) []string {
	if n.id == n.ids[0] {
		return n.ids[1:]
	}
	return n.ids[:1]
}
