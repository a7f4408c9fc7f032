package main

const maxMerge = "max-merge"

// A tally is what one node's clients have added and subtracted. Neither field ever decreases, so of two copies of a
// field, the larger is the newer.
type tally struct {
	Added      int `json:"added"`
	Subtracted int `json:"subtracted"`
}

type tallyRequest struct {
	Node  string
	Tally tally
}

// pnCounter is a CRDT for a counter that goes up and down. Each node changes only its own tally, and sends it to the
// others. Tallies are kept in memory, and a crash loses them.
func pnCounter(n *node, bug string) {
	tallies := map[string]tally{} // by node

	// The only item in this outbox is the node's name, and the message has its latest tally.
	updates := newOutbox(n, func([]string) fields {
		return fields{"type": "merge", "node": n.id, "tally": tallies[n.id]}
	})

	handle(n, "add", func(r struct{ Delta int }) (fields, error) {
		own := tallies[n.id]
		switch {
		case bug == maxMerge:
			own.Added += r.Delta // this can decrease, and then the merge keeps the older value
		case r.Delta >= 0:
			own.Added += r.Delta
		default:
			own.Subtracted -= r.Delta
		}
		tallies[n.id] = own
		for _, peer := range n.peers() {
			updates.add(peer, n.id)
		}
		return nil, nil
	})

	handle(n, "merge", func(r tallyRequest) (fields, error) {
		known := tallies[r.Node]
		tallies[r.Node] = tally{max(known.Added, r.Tally.Added), max(known.Subtracted, r.Tally.Subtracted)}
		return nil, nil
	})

	handle(n, "read", func(struct{}) (fields, error) {
		value := 0
		for _, t := range tallies {
			value += t.Added - t.Subtracted
		}
		return fields{"value": value}, nil
	})
}
