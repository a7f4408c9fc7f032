package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"log"
)

const dirtyRead = "dirty-read"

// A write is a value of a key, with the Lamport timestamp of its transaction. The node's name breaks ties.
type write struct {
	Key   int    `json:"key"`
	Value int    `json:"value"`
	Time  int    `json:"time"`
	Node  string `json:"node"`
}

func (w write) olderThan(other write) bool {
	return cmp.Or(cmp.Compare(w.Time, other.Time), cmp.Compare(w.Node, other.Node)) < 0
}

// A replica has a copy of every key. It is kept in memory, and a crash loses it.
type replica struct {
	node    *node
	bug     string
	clock   int           // Invariant: no write in latest has a larger Time.
	latest  map[int]write // by key
	changed *outbox[int]  // keys whose latest write a peer may lack
}

// txnRWRegister is a totally available store with read committed transactions (challenges 6a to 6c).
//
// A node runs each transaction alone and without waiting, so no other sees it half done. Later, it sends the final values
// to its peers. The write with the latest timestamp wins, so all nodes put transactions in the same order.
func txnRWRegister(n *node, bug string) {
	r := &replica{node: n, bug: bug, latest: map[int]write{}}
	r.changed = newOutbox(n, func(keys []int) fields {
		var writes []write
		for _, key := range keys {
			writes = append(writes, r.latest[key])
		}
		return fields{"type": "replicate", "writes": writes}
	})
	handle(n, "txn", r.transact)
	handle(n, "replicate", r.merge)
}

func (r *replica) transact(request struct{ Txn []microOp }) (fields, error) {
	r.clock++
	var writes []write
	for i, op := range request.Txn {
		if op.isWrite() {
			w := write{Key: op.key, Value: *op.value, Time: r.clock, Node: r.node.id}
			r.latest[op.key] = w
			writes = append(writes, w)
		} else if w, written := r.latest[op.key]; written {
			request.Txn[i].value = &w.Value
		}
	}
	for _, peer := range r.node.peers() {
		if r.bug == dirtyRead {
			r.node.after(0, func() { r.sendOneByOne(peer, writes) })
			continue
		}
		for _, w := range writes {
			r.changed.add(peer, w.Key)
		}
	}
	return fields{"txn": request.Txn}, nil
}

// sendOneByOne is the bug. If a transaction writes a key twice, the peer's clients can read the first value.
func (r *replica) sendOneByOne(peer string, writes []write) {
	for _, w := range writes {
		if _, err := r.node.call(peer, fields{"type": "replicate", "writes": []write{w}}); err != nil {
			log.Printf("cannot replicate key %d: %v", w.Key, err)
			return
		}
	}
}

func (r *replica) merge(request struct{ Writes []write }) (fields, error) {
	for _, w := range request.Writes {
		r.clock = max(r.clock, w.Time)
		if !w.olderThan(r.latest[w.Key]) {
			r.latest[w.Key] = w
		}
	}
	return nil, nil
}

// A microOp is one step of a transaction: ["r", key, null] or ["w", key, value].
type microOp struct {
	function string
	key      int
	value    *int // nil only in a read that has found no value
}

func (op microOp) isWrite() bool { return op.function == "w" }

func (op microOp) MarshalJSON() ([]byte, error) {
	return json.Marshal([]any{op.function, op.key, op.value})
}

func (op *microOp) UnmarshalJSON(text []byte) error {
	if err := json.Unmarshal(text, &[]any{&op.function, &op.key, &op.value}); err != nil {
		return err
	}
	valid := op.function == "r" || op.isWrite() && op.value != nil
	if !valid {
		return fmt.Errorf("%s is neither a read nor a write", text)
	}
	return nil
}
