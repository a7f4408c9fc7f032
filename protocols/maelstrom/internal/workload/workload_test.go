package workload

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
)

func newWorkload(name string) *Workload {
	c := Config{Name: name, Nodes: []string{"n0"}, Concurrency: 2, Topology: "grid", KeyCount: 3, MaxTxnLength: 2, MaxWritesPerKey: 4}
	return New(c, rand.New(rand.NewPCG(1, 2)))
}

// The expected neighbors were worked out by hand from Maelstrom's broadcast.clj.
func TestTopologiesMatchMaelstroms(t *testing.T) {
	nodes := strings.Split("abcdefg", "")
	for _, c := range []struct {
		name  string
		nodes int
		want  string
	}{
		{"grid", 5, "map[a:[d b] b:[e c a] c:[b] d:[a e] e:[b d]]"},
		{"grid", 1, "map[a:[]]"},
		{"line", 3, "map[a:[b] b:[a c] c:[b]]"},
		{"total", 3, "map[a:[b c] b:[a c] c:[a b]]"},
		{"tree", 4, "map[a:[b c] b:[a d] c:[a] d:[b]]"},
		{"tree3", 5, "map[a:[b c d] b:[a e] c:[a] d:[a] e:[b]]"},
		{"tree4", 7, "map[a:[b c d e] b:[a f g] c:[a] d:[a] e:[a] f:[b] g:[b]]"},
	} {
		if got := fmt.Sprint(topology(c.name, nodes[:c.nodes])); got != c.want {
			t.Errorf("%s of %d: got %s, want %s", c.name, c.nodes, got, c.want)
		}
	}
}

func TestAResponseIsAcceptedExactlyIfMaelstromsSchemaAllowsIt(t *testing.T) {
	for _, c := range []struct{ workload, request, response, problem string }{
		{Echo, "echo", `{"type":"echo_ok","echo":null,"msg_id":1}`, ""},
		{Echo, "echo", `{"type":"echo","echo":1}`, `has the type "echo" instead of "echo_ok"`},
		{Echo, "echo", `{"type":"echo_ok"}`, `lacks the field "echo"`},
		{Echo, "echo", `{"type":"echo_ok","echo":1,"msg_id":null}`, `has null in "msg_id"`},
		{Echo, "echo", `{"type":"echo_ok","echo":1,"msg_id":12428818261903214551}`, ""},
		{Echo, "echo", `{"type":"echo_ok","echo":1,"msg_id":1.5}`, `has 1.5 in "msg_id"`},
		{Echo, "init", `{"type":"init_ok","node_id":"n0"}`, ""},
		{Broadcast, "broadcast", `{"type":"broadcast_ok","message":1}`, `has the extra field "message"`},
		{Broadcast, "topology", `{"type":"topology_ok","topology":{}}`, `has the extra field "topology"`},
		{Broadcast, "read", `{"type":"read_ok","messages":null}`, ""},
		{Broadcast, "read", `{"type":"read_ok","messages":{"1":true}}`, `has {"1":true} in "messages", which must be [any value, …]`},
		{GCounter, "read", `{"type":"read_ok","value":1.0}`, `has 1.0 in "value", which must be an int64`},
		{Kafka, "poll", `{"type":"poll_ok","msgs":{"a":null,"b":[[1,"x"]]}}`, ""},
		{Kafka, "poll", `{"type":"poll_ok","msgs":null}`, `has null in "msgs"`},
		{Kafka, "poll", `{"type":"poll_ok","msgs":{"a":[1,2]}}`, `must be {"key": [[offset, message], …], …}`},
		{Transactions, "txn", `{"type":"txn_ok","txn":[["r",1,null],["w",1,2]]}`, ""},
		{Transactions, "txn", `{"type":"txn_ok","txn":[["r",1]]}`, `in "txn"`},
		{Transactions, "txn", `{"type":"txn_ok","txn":[[["r"],1,2]]}`, `in "txn"`},
	} {
		response := trace.Decode([]byte(c.response))
		got := newWorkload(c.workload).Accept(c.request, response)
		if !strings.Contains(got, c.problem) || (got == "") != (c.problem == "") {
			t.Errorf("%s: got %q, want %q", c.response, got, c.problem)
		}
		if nullList := `s":null`; got == "" && strings.Contains(trace.JSON(response), nullList) {
			t.Errorf("%s still has a null list", trace.JSON(response))
		}
	}
}

// An instantClient answers each request at once.
type instantClient struct {
	answer func(request trace.Object) trace.Object
	slept  time.Duration
}

func (c *instantClient) Index() int  { return 0 }
func (c *instantClient) NewSession() {}

func (c *instantClient) Sleep(d time.Duration, then func()) {
	c.slept += d
	then()
}

func (c *instantClient) Call(request trace.Object, then func(trace.Op)) {
	then(trace.Op{In: request, Out: c.answer(request), Outcome: trace.OK})
}

func TestTransactionsWriteEachValueOnceAndRetireTheirKeys(t *testing.T) {
	w, written := newWorkload(Transactions), map[string]bool{}
	c := &instantClient{answer: func(request trace.Object) trace.Object {
		txn := request["txn"].([]any)
		for _, step := range txn {
			op := step.([]any)
			value, _ := trace.Int(op[2])
			if op[0] == "w" && (written[trace.JSON(op)] || value < 1 || value > 4) || len(txn) > 2 {
				t.Fatalf("unexpected %s", trace.JSON(txn))
			}
			written[trace.JSON(op)] = true
		}
		return nil
	}}
	for range 500 {
		w.Next(c, func() {})
	}
	if !written[`["w",50,1]`] {
		t.Error("the pool never reached key 50")
	}
}

func TestFinalPollsReadEveryLogOrGiveUpAfterTenSeconds(t *testing.T) {
	for _, loses := range []bool{false, true} {
		w, lengths, polled := newWorkload(Kafka), map[string]int64{}, map[string]bool{}
		c := &instantClient{answer: func(request trace.Object) trace.Object {
			if request["type"] == "send" {
				lengths[request["key"].(string)]++
				return trace.Object{"offset": number(lengths[request["key"].(string)] - 1)}
			}
			messages := trace.Object{}
			from, _ := request["offsets"].(trace.Object)
			for key, start := range from { // one message at a time
				if offset, _ := trace.Int(start); offset < lengths[key] && !(loses && key == "2") {
					messages[key] = []any{[]any{start, nil}}
					polled[fmt.Sprint(key, "/", offset)] = true
				}
			}
			return trace.Object{"msgs": messages}
		}}
		for range 1000 {
			w.Next(c, func() {})
		}
		clear(polled)
		done := false
		w.Final(c, func() { done = true })
		want, wantSleep := 0, time.Duration(0)
		for _, n := range lengths {
			want += int(n)
		}
		if loses {
			want, wantSleep = want-int(lengths["2"]), 10*time.Second
		}
		if !done || len(polled) != want || c.slept != wantSleep || len(lengths) <= finalKeysMax {
			t.Errorf("loses=%v: done=%v after %v, with %d of %d messages of %d keys", loses, done, c.slept, len(polled), want, len(lengths))
		}
	}
}
