// Package workload chooses the requests of clients, and knows what a response must look like. It follows Maelstrom's
// doc/workloads.md and src/maelstrom/workload.
package workload

import (
	"encoding/json"
	"math/rand/v2"
	"strconv"
	"time"

	"quorumlab/protocols/internal/trace"
)

// The workloads.
const (
	Echo         = "echo"
	UniqueIDs    = "unique-ids"
	Broadcast    = "broadcast"
	GSet         = "g-set"
	GCounter     = "g-counter"
	PNCounter    = "pn-counter"
	LinKV        = "lin-kv"
	Kafka        = "kafka"
	Transactions = "txn-rw-register"
)

// Names lists the workloads.
func Names() []string {
	return []string{Echo, UniqueIDs, Broadcast, GSet, GCounter, PNCounter, LinKV, Kafka, Transactions}
}

// Timeout is how long a client waits for a response, except in lin-kv.
const Timeout = 5 * time.Second

// A Config has the options that shape a workload. All its numbers but Latency are positive.
type Config struct {
	Name        string
	Nodes       []string
	Concurrency int           // the number of clients; client i talks to node i modulo the number of nodes
	Latency     time.Duration // the mean between nodes
	Topology    string        // one of [Topologies]

	KeyCount, MaxTxnLength, MaxWritesPerKey int
}

// A Client sends one request at a time to its node.
type Client interface {
	Index() int // from 0

	// Call sends a request, whose numbers are of type [json.Number], and later calls then.
	Call(request trace.Object, then func(trace.Op))

	Sleep(d time.Duration, then func())

	// NewSession starts the next trace.Op.Session.
	NewSession()
}

// A Task sends one or more requests from a client, and then calls done.
type Task func(c Client, done func())

// A Workload is the state of one run's generator.
type Workload struct {
	Timeout time.Duration
	Setup   trace.Object // sent to each node after init; may be nil
	Next    Task
	Final   Task // each client's final reads; nil if the workload has none

	responses map[string]fields // by the request's type
}

// New returns a workload, whose name must be one of [Names].
func New(c Config, random *rand.Rand) *Workload {
	w := &Workload{Timeout: Timeout, responses: responsesOf(c.Name)}
	switch c.Name {
	case Echo:
		w.Next = single(func() trace.Object {
			return trace.Object{"type": "echo", "echo": "Please echo " + strconv.Itoa(random.IntN(128))}
		})
	case UniqueIDs:
		w.Next = single(func() trace.Object { return trace.Object{"type": "generate"} })
	case Broadcast:
		w.Setup = trace.Object{"type": "topology", "topology": topology(c.Topology, c.Nodes)}
		w.Next, w.Final = additions("broadcast", "message", random), single(read)
	case GSet:
		w.Next, w.Final = additions("add", "element", random), single(read)
	case GCounter, PNCounter:
		w.Next, w.Final = counter(c.Name == PNCounter, random), single(read)
	case LinKV:
		w.Timeout = max(10*c.Latency, time.Second)
		w.Next = newRegisters(c, random).next
	case Kafka:
		l := newLogs(c, random)
		w.Next, w.Final = l.next, l.final
	case Transactions:
		w.Next = transactions(c, random)
	default:
		panic("unknown workload " + c.Name)
	}
	return w
}

func number[T int | int64](n T) json.Number { return json.Number(strconv.FormatInt(int64(n), 10)) }

func read() trace.Object { return trace.Object{"type": "read"} }

// single returns a task of one request.
func single(request func() trace.Object) Task {
	return func(c Client, done func()) { c.Call(request(), func(trace.Op) { done() }) }
}

// additions mixes reads with additions of 0, 1, 2 and so on.
func additions(requestType, field string, random *rand.Rand) Task {
	added := 0
	return single(func() trace.Object {
		if random.IntN(2) == 0 {
			return read()
		}
		added++
		return trace.Object{"type": requestType, field: number(added - 1)}
	})
}

func counter(decrements bool, random *rand.Rand) Task {
	return single(func() trace.Object {
		for random.IntN(2) == 0 {
			if delta := random.IntN(10) - 5; delta >= 0 || decrements {
				return trace.Object{"type": "add", "delta": number(delta)}
			}
		}
		return read()
	})
}

func transactions(c Config, random *rand.Rand) Task {
	keys := newKeyPool(c, random)
	return single(func() trace.Object {
		txn := make([]any, 1+random.IntN(c.MaxTxnLength))
		for i := range txn {
			if random.IntN(2) == 0 {
				txn[i] = []any{"r", number(keys.toRead()), nil}
			} else {
				key, value := keys.toWrite()
				txn[i] = []any{"w", number(key), number(value)}
			}
		}
		return trace.Object{"type": "txn", "txn": txn}
	})
}
