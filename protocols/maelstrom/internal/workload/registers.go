package workload

import (
	"math/rand/v2"

	"quorumlab/protocols/internal/trace"
)

const (
	registerValues = 5
	requestsPerKey = 40 // Maelstrom keeps a key much longer; short histories are quick to check and to read
)

// registers generates lin-kv. As in Jepsen, a group of two clients per node shares a key, and the first half of it only reads.
type registers struct {
	random    *rand.Rand
	groupSize int
	clients   int
	groups    []register
	unused    int // the lowest key that no group has had
}

type register struct{ key, requestsLeft int }

func newRegisters(c Config, random *rand.Rand) *registers {
	size := 2 * len(c.Nodes)
	return &registers{random: random, groupSize: size, clients: c.Concurrency, groups: make([]register, (c.Concurrency+size-1)/size)}
}

func (r *registers) next(c Client, done func()) {
	group := &r.groups[c.Index()/r.groupSize]
	if group.requestsLeft == 0 {
		*group = register{key: r.unused, requestsLeft: requestsPerKey}
		r.unused++
	}
	group.requestsLeft--
	request := r.request(c.Index())
	request["key"] = number(group.key)
	c.Call(request, func(trace.Op) { done() })
}

func (r *registers) request(client int) trace.Object {
	switch {
	case r.reads(client):
		return read()
	case r.random.IntN(3) == 0:
		return trace.Object{"type": "write", "value": number(r.random.IntN(registerValues))}
	}
	return trace.Object{"type": "cas", "from": number(r.random.IntN(registerValues)), "to": number(r.random.IntN(registerValues))}
}

// reads decides whether a client reads next. Maelstrom refuses an incomplete group; here each of its clients does both.
func (r *registers) reads(client int) bool {
	if inFullGroup := client < r.clients-r.clients%r.groupSize; inFullGroup {
		return client%r.groupSize < r.groupSize/2
	}
	return r.random.IntN(2) == 0
}
