package service

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"quorumlab/protocols/internal/trace"
)

func seeded(name string, seed uint64) Service { return New(name, rand.New(rand.NewPCG(seed, 1))) }

func ask(s Service, caller, request string) string {
	return trace.JSON(s.Handle(caller, trace.Decode([]byte(request))))
}

func TestOneCallerGetsMaelstromsResponses(t *testing.T) {
	for name, exchanges := range map[string][][2]string{
		trace.LinKV: {
			{`{"type":"read","key":1}`, `{"code":20,"text":"key does not exist","type":"error"}`},
			{`{"type":"cas","key":1,"from":0,"to":1}`, `{"code":20,"text":"key does not exist","type":"error"}`},
			{`{"type":"cas","key":1,"from":0,"to":{"b":1,"a":2},"create_if_not_exists":true}`, `{"type":"cas_ok"}`},
			{`{"type":"read","key":"1"}`, `{"code":20,"text":"key does not exist","type":"error"}`},
			{`{"type":"cas","key":1,"from":{"a":2, "b":1},"to":9007199254740993}`, `{"type":"cas_ok"}`},
			{`{"type":"cas","key":1,"from":9007199254740992,"to":0,"create_if_not_exists":true}`,
				`{"code":22,"text":"current value 9007199254740993 is not 9007199254740992","type":"error"}`},
			{`{"type":"write","key":1,"value":null}`, `{"type":"write_ok"}`},
			{`{"type":"read","key":1}`, `{"type":"read_ok","value":null}`},
			{`{"type":"ts"}`, `{"code":10,"text":"expected read, write or cas","type":"error"}`},
		},
		trace.LWWKV: {
			{`{"type":"cas","key":1,"from":0,"to":1,"create_if_not_exists":true}`, `{"code":20,"text":"key does not exist","type":"error"}`},
		},
		trace.LinTSO: {{`{"type":"ts"}`, `{"ts":0,"type":"ts_ok"}`}, {`{"type":"ts"}`, `{"ts":1,"type":"ts_ok"}`}},
	} {
		s := seeded(name, 1)
		for _, e := range exchanges {
			if got := ask(s, "n1", e[0]); got != e[1] {
				t.Errorf("%s answers %s with %s, want %s", name, e[0], got, e[1])
			}
		}
	}
}

func readNumber(s Service, caller string) int64 {
	var n int64
	if _, err := fmt.Sscanf(ask(s, caller, `{"type":"read","key":"x"}`), `{"type":"read_ok","value":%d}`, &n); err != nil {
		return 0 // the key does not exist yet
	}
	return n
}

func TestSeqKVIsStaleWithin32StatesButNeverGoesBack(t *testing.T) {
	const writes = 100
	firstReads := map[int64]bool{}
	for seed := range uint64(300) {
		s := seeded(trace.SeqKV, seed)
		for i := 1; i <= writes; i++ {
			ask(s, "writer", fmt.Sprintf(`{"type":"write","key":"x","value":%d}`, i))
		}
		if got := readNumber(s, "writer"); got != writes {
			t.Fatalf("the writer reads %d", got)
		}
		first := readNumber(s, "reader")
		firstReads[first] = true
		if second := readNumber(s, "reader"); first <= writes-32 || second < first {
			t.Fatalf("seed %d: read %d and then %d", seed, first, second)
		}
		ask(s, "reader", `{"type":"write","key":"other","value":1}`)
		if got := readNumber(s, "reader"); got != writes {
			t.Fatalf("seed %d: read %d after a write of its own", seed, got)
		}
	}
	if len(firstReads) != 32 {
		t.Errorf("the first reads saw %d states, want 32", len(firstReads))
	}
}

func TestTheReplicasOfLWWKVNeverMerge(t *testing.T) {
	s := seeded(trace.LWWKV, 1)
	ask(s, "n1", `{"type":"write","key":"x","value":7}`)
	for range 1000 {
		readNumber(s, "n1")
	}
	seen := map[int64]bool{}
	for range 50 {
		seen[readNumber(s, "n1")] = true
	}
	if !seen[0] || !seen[7] {
		t.Errorf("got %v, want both replicas' answers", seen)
	}
}
