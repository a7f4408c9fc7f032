// Package service has Maelstrom's lin-kv, seq-kv, lww-kv and lin-tso, as its src/maelstrom/service.clj defines them.
package service

import (
	"encoding/json"
	"math/rand/v2"

	"quorumlab/protocols/internal/trace"
)

// The error codes that services return.
const (
	notSupported       = 10
	keyDoesNotExist    = 20
	preconditionFailed = 22
)

// A Service answers one request at a time.
type Service interface {
	// Handle returns the body of the response, without in_reply_to. caller is the request's src.
	Handle(caller string, request trace.Object) trace.Object
}

// Names lists the services.
func Names() []string { return []string{trace.LinKV, trace.SeqKV, trace.LWWKV, trace.LinTSO} }

// New returns the service with one of the [Names].
func New(name string, random *rand.Rand) Service {
	switch name {
	case trace.LinKV:
		return linearizable{}
	case trace.SeqKV:
		return &sequential{random: random, versions: map[string][]version{}, seen: map[string]int{}}
	case trace.LWWKV:
		return &eventual{random: random, replicas: [2]linearizable{{}, {}}}
	case trace.LinTSO:
		return new(timestamps)
	}
	panic("unknown service " + name)
}

// A value is the JSON text of what a key holds, or missing.
type value string

const missing value = ""

func keyOf(request trace.Object) string { return trace.JSON(request["key"]) }

func failure(code int, text string) trace.Object {
	return trace.Object{"type": "error", "code": code, "text": text}
}

// apply runs a request on one key, and returns the key's value afterwards.
func apply(request trace.Object, current value) (response trace.Object, next value) {
	switch request["type"] {
	case "write":
		return trace.Object{"type": "write_ok"}, value(trace.JSON(request["value"]))
	case "read":
		if current == missing {
			return failure(keyDoesNotExist, "key does not exist"), current
		}
		return trace.Object{"type": "read_ok", "value": json.RawMessage(current)}, current
	case "cas":
		from := value(trace.JSON(request["from"]))
		creates := current == missing && request["create_if_not_exists"] == true
		if creates || current == from {
			return trace.Object{"type": "cas_ok"}, value(trace.JSON(request["to"]))
		}
		if current == missing {
			return failure(keyDoesNotExist, "key does not exist"), current
		}
		return failure(preconditionFailed, "current value "+string(current)+" is not "+string(from)), current
	}
	return failure(notSupported, "expected read, write or cas"), current
}

type linearizable map[string]value

func (s linearizable) Handle(_ string, request trace.Object) trace.Object {
	key := keyOf(request)
	response, next := apply(request, s[key])
	s[key] = next
	return response
}

// eventual is lww-kv. Maelstrom computes a merge of its replicas, but never stores it, and its cas can't create a key.
type eventual struct {
	random   *rand.Rand
	replicas [2]linearizable
}

func (s *eventual) Handle(caller string, request trace.Object) trace.Object {
	delete(request, "create_if_not_exists")
	return s.replicas[s.random.IntN(len(s.replicas))].Handle(caller, request)
}

type timestamps struct{ next int }

func (s *timestamps) Handle(_ string, request trace.Object) trace.Object {
	if request["type"] != "ts" {
		return failure(notSupported, "expected ts")
	}
	s.next++
	return trace.Object{"type": "ts_ok", "ts": s.next - 1}
}
