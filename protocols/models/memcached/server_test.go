package memcached

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/internal/stagetest"
)

// Each line is a command and its result, or an action. Lines are 200 ms apart.
func TestResults(t *testing.T) {
	for name, lines := range map[string][]string{
		"storage": {"get key=a → a miss", "add key=a value=1 → STORED", "add key=a value=2 → NOT_STORED (the key exists)", "gets key=a → VALUE 1, token 1",
			"cas key=a value=3 token=1 → STORED", "cas key=a value=4 token=1 → EXISTS (the item has changed)", "get key=a → VALUE 3",
			"delete key=a → DELETED", "delete key=a → NOT_FOUND", "cas key=a value=5 token=2 → NOT_FOUND (the key is missing)",
			"set key=a value=6 noreply=true → sent with noreply", "get key=a → VALUE 6"},
		"counters": {"incr key=n must-exist=true → NOT_FOUND (the key is missing)", "incr key=n by=5 → VALUE 5", "decr key=n → VALUE 4", "decr key=n by=9 → VALUE 0",
			"set key=n value=18446744073709551615 → STORED", "incr key=n by=2 → VALUE 1",
			"set key=n value=x → STORED", "incr key=n → CLIENT_ERROR (cannot increment or decrement non-numeric value)"},
		"a window is not extended": {"incr key=n ttl=400ms → VALUE 1", "incr key=n ttl=400ms → VALUE 2", "incr key=n ttl=400ms → VALUE 1"},
		"an abandoned lease expires": {"lease-get key=a → a miss, with lease 1", "lease-get key=a → Z (another client holds the lease)", "get key=a → a miss",
			"lease-get key=a → a miss, with lease 2", "lease-set key=a value=old token=1 → EXISTS", "lease-set key=a value=new token=2 → STORED",
			"lease-get key=a → VALUE new, token 3"},
		"a stale value": {"set key=a value=old → STORED", "delete key=a stale-for=2s → DELETED", "lease-get key=a → a miss, with lease 2",
			"lease-get key=a → VALUE old (stale), token 2", "delete key=a stale-for=2s → DELETED", "lease-set key=a value=new token=2 → EXISTS",
			"lease-get key=a → a miss, with lease 3", "run 2s", "get key=a → a miss"},
		"a failed add is a use": {"set key=a → STORED", "set key=b → STORED", "add key=a → NOT_STORED (the key exists)", "set key=c → STORED", "get key=b → a miss"},
		"failures": {"set key=a value=1 → STORED", "pause n1", "incr key=a → a timeout", "resume n1", "get key=a → VALUE 2",
			"crash n1", "get key=a → a connection error", "restart n1", "get key=a → a miss"},
		"a bad key": {`get key="a b" → CLIENT_ERROR (a key can't be empty, or contain whitespace or control characters)`},
	} {
		t.Run(name, func(t *testing.T) {
			text, want := "cluster memcached capacity=2 lease-ttl=500ms latency=1ms\n", []string(nil)
			for _, line := range lines {
				if command, result, ok := strings.Cut(line, " → "); ok {
					line, want = "command c1 "+command, append(want, result)
				}
				text += line + "\nrun 200ms\n"
			}
			var got []string
			for _, op := range runtest.Passes(t, &Protocol, text).Main().Recording().Head().Ops() {
				got = append(got, engine.TextOf(op.Out))
			}
			if !slices.Equal(got, want) {
				t.Errorf("got %q\nwant %q", got, want)
			}
		})
	}
}

func TestTheLRUAgreesWithAList(t *testing.T) {
	r, l, list := engine.Stream(1, 0, 0, 0), newLRU(), []string(nil)
	for range 2000 {
		key := strconv.Itoa(r.IntN(6))
		present := slices.Contains(list, key)
		list = slices.DeleteFunc(list, func(k string) bool { return k == key })
		switch {
		case !present:
			l.push(key, &item{})
			list = append(list, key)
		case r.IntN(2) == 0:
			l.bump(key)
			list = append(list, key)
		default:
			l.remove(key)
		}
		var got []string
		for k := l.oldest(); k != ""; k = l[k].Newer {
			got = append(got, k)
		}
		if !slices.Equal(got, list) || l.size() != len(list) {
			t.Fatalf("got %v of size %d, want %v", got, l.size(), list)
		}
	}
}

// With uniform keys, an LRU cache's hit rate is the share of the keys that fit.
func TestServersAddTheirCapacities(t *testing.T) {
	for servers, rate := range map[int]int{1: 20, 3: 60} {
		runtest.Passes(t, &Protocol, engine.Sprint("cluster memcached server=% capacity=20 recompute=1ms latency=1ms seed=1\n"+
			"load c1,c2 fetch keys=100 every=10ms\nrun 20s\nexpect hit-rate >= %\nexpect hit-rate <= %\n", servers, rate-4, rate+4))
	}
}

// No injectable bug violates these two.
func TestCapacityAndLatestValueCanFail(t *testing.T) {
	n1, s := engine.ID('n', 1), &server{items: newLRU()}
	s.items.push("a", &item{})
	if invariants()[0].Check(&engine.Global{IDs: []engine.NodeID{n1}, Nodes: []engine.Node{s}, Stepped: -1}) == nil {
		t.Error("an item beyond the capacity is accepted")
	}
	set := served{Request: CacheRequest{Verb: verbSet, Key: "a", Value: "1", TTL: 10}, Response: CacheResponse{Status: Stored}}
	hit := func(value string, now engine.Time) served {
		return served{CacheRequest{Verb: verbGet, Key: "a"}, CacheResponse{Status: Hit, Value: value}, now}
	}
	for name, facts := range map[string][]any{
		"another value": {set, hit("1", 9), hit("2", 9)},
		"expired":       {set, hit("1", 10)},
		"deleted":       {set, served{Request: CacheRequest{Verb: verbDelete, Key: "a"}}, hit("1", 0)},
		"restarted":     {set, started{}, hit("1", 0)},
	} {
		var m latestValues
		for i, fact := range facts {
			if err := m.Observe(n1, fact); (err != nil) != (i == len(facts)-1) {
				t.Errorf("%s: fact %d: got %v", name, i, err)
			}
		}
	}
}

func TestTheStageShowsTTLsAsOfTheLastEventHoweverFarTheRunIsComputed(t *testing.T) {
	stagetest.Shows(t, stagetest.Text(t, &Protocol, "cluster memcached client=1 latency=10ms\ncommand c1 set key=a value=1 ttl=20s\nrun 30s\n"), "n1", "a 1 20 s")
}

func TestTheStageShowsItemsInLRUOrder(t *testing.T) {
	const ms = engine.Millisecond
	stagetest.Shows(t, stagetest.File(t, &Protocol, "scenarios/ttl-and-lru.txt", 350*ms), "n1", "a 1 none", "c 3 1 s", "evicts next b", "hit rate 100%")
	stagetest.Shows(t, stagetest.File(t, &Protocol, "scenarios/ttl-and-lru.txt", 1300*ms), "n1", "c 3 expired[doubt]", "evictions 1", "hit rate 66%")
	stagetest.Shows(t, stagetest.File(t, &Protocol, "scenarios/lease-rejects-stale-set.txt", 30*ms), "n1", "price lease 1[doubt] 10 s")
	stagetest.Shows(t, stagetest.File(t, &Protocol, "scenarios/thundering-herd.txt", 800*ms), "c1", "recomputing 8")
}
