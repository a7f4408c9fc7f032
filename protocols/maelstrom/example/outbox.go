package main

import (
	"cmp"
	"slices"
	"time"
)

// batchDelay is how long an item waits for others to join its batch. A longer delay trades latency for fewer messages.
const batchDelay = 50 * time.Millisecond

// An outbox sends items to other nodes in batches, and retries until each batch is acknowledged. So an item can arrive
// more than once, and out of order.
type outbox[Item cmp.Ordered] struct {
	node    *node
	request func(batch []Item) fields // returns the message for a batch, which is sorted and has no duplicates
	retry   bool

	// waiting has the next batch for each peer. Invariant: a flush is scheduled for exactly the peers that have items.
	waiting map[string][]Item
}

func newOutbox[Item cmp.Ordered](n *node, request func(batch []Item) fields) *outbox[Item] {
	return &outbox[Item]{node: n, request: request, retry: true, waiting: map[string][]Item{}}
}

func (o *outbox[Item]) add(peer string, item Item) {
	if len(o.waiting[peer]) == 0 {
		o.node.after(batchDelay, func() { o.flush(peer) })
	}
	o.waiting[peer] = append(o.waiting[peer], item)
}

func (o *outbox[Item]) flush(peer string) {
	batch := o.waiting[peer]
	delete(o.waiting, peer)
	slices.Sort(batch)
	batch = slices.Compact(batch)

	_, err := o.node.call(peer, o.request(batch))
	if err != nil && o.retry {
		for _, item := range batch {
			o.add(peer, item)
		}
	}
}
