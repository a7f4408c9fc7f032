package script_test

import (
	"strings"
	"testing"

	"quorumlab/protocols/script"
	"quorumlab/protocols/search"
	"quorumlab/protocols/search/bounds"
)

// searched explores a text that ends with the bounds of a search.
func searched(t *testing.T, text string) search.Result {
	t.Helper()
	q, err := bounds.Read(text, script.Lookup(nil))
	if err != nil {
		t.Fatal(err)
	}
	r := explore(t, q.Script.Cluster.Protocol, q.Options()).Result()
	if r.Error != nil {
		t.Fatal(r.Error)
	}
	return r
}

func TestDictsKeepTheirOrder(t *testing.T) {
	passes(t, `class A:
    durable = ["queue"]
    def __init__(self):
        self.queue = {"b": 1}
    def do_add(self):
        self.queue["a"] = {"z": 1, "y": 2}
        done()
    def do_go(self):
        assert list(self.queue) == ["b", "a"] and list(self.queue["a"]) == ["z", "y"]
        send("n2", "queue", self.queue)
    def on_queue(self, sender, queue):
        assert list(queue) == ["b", "a"]
        send(sender, "ok")
    def on_ok(self, sender):
        done()
====
cluster script
command n1 add
run 1s
crash n1
restart n1
command n1 go
run 1s
expect acknowledged = 2
`)
}

func TestASearchMergesOrdersOnlyIfTheProgramCannotSeeThem(t *testing.T) {
	states := func(use string) int {
		return searched(t, `class A:
    count = 4
    def __init__(self):
        self.got, self.other = {}, None
    def start(self):
        if self.id != "n1":
            send("n1", "hello")
    def on_hello(self, sender):
        self.got[sender] = 1
    def unused(self, name):
        `+use+"\n====\ncluster script\n----\n").Distinct
	}
	merged := states("pass")
	for _, use := range []string{"len(self.got)", "'x' in self.got", "self.got.get(1)", "del self.got[1]", "if self.got and not self.got: pass", "getattr(self, 'other')"} {
		if got := states(use); got != merged {
			t.Errorf("%s: %d states, want %d", use, got, merged)
		}
	}
	for _, use := range []string{"list(self.got)", "self.got.popitem()", "self.other = self.got", "return self.got or 1", "getattr(self, 'got')",
		"getattr(self, name)", "f'{self.got}'", "'{0.got}'.format(self)", "self.got |= {}", "len = list; len(self.got)", "f = self.got.get"} {
		if got := states(use); got <= merged {
			t.Errorf("%s: %d states, want more than %d", use, got, merged)
		}
	}
}

func TestADictThatIsOnlyUsedByKeyKeepsItsOrderForItsAliases(t *testing.T) {
	passes(t, `class A:
    def __init__(self):
        shared, cyclic = {"b": 1, "a": 2}, {"z": 0}
        cyclic["me"] = cyclic
        if self.id == "n1":
            self.by_key, self.listed = shared, shared
        else:
            self.by_key = cyclic
    def do_go(self):
        assert list(self.listed) == ["b", "a"] if self.id == "n1" else list(self.by_key["me"]) == ["z", "me"]
        done()
====
cluster script
command n1 go
command n2 go
expect acknowledged = 2
`)
}

func TestAgreeSpecAndTimersCompareAsPythonDoes(t *testing.T) {
	r := passes(t, `class A:
    count = 1
    def __init__(self):
        self.fired = []
    def do_go(self):
        agree({"k": 1, "j": 2}, {"a": 1, "b": {2, 1}})
        agree({"j": 2, "k": True}, {"b": {1.0, 2}, "a": 1})
        set_timer("t", 10, {"a": 1, "b": 2})
        set_timer("t", 20, {"b": 2, "a": 1})
        set_timer("t", 10, {"d": 1, "c": 2})
        done({"y": 1, "x": 2.0})
    def do_cancel(self):
        cancel_timer("t", {"c": 2, "d": 1})
    def timer_t(self, d):
        self.fired.append(list(d))
class Spec:
    def do_go(self):
        return {"x": 2, "y": 1}
====
cluster script
command n1 go
command n1 cancel
run 1s
expect linearizable
`)
	if got, want := fields(r, 0), "fired=[['b', 'a']]"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

func TestAliasesSurviveMessagesAndCrashes(t *testing.T) {
	r := passes(t, `class A:
    durable = ["a", "b", "ring"]
    def __init__(self):
        self.a, self.b, self.ring = [], None, None
    def do_link(self):
        self.b = {"a": self.a}
        ring = [1]
        ring.append(ring)
        send(self.id, "pair", ring, [ring])
        done()
    def on_pair(self, sender, ring, holder):
        assert holder[0] is ring and ring[1] is ring
        self.ring = ring
    def do_grow(self):
        self.a.append(len(self.a))
        done()
    def do_split(self):
        self.a = list(self.a)
        done()
====
cluster script nodes=1
command n1 link
run 1s
crash n1
restart n1
command n1 grow
command n1 split
run 1s
crash n1
restart n1
command n1 grow
run 1s
`)
	if got, want := fields(r, 0), "a=[0, 1] b={'a': [0]} ring=[1, [...]]"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

func TestPeersAndIDAreOrdinaryFieldsExceptToALabsChecks(t *testing.T) {
	r := passes(t, `class A:
    def __init__(self):
        if self.id == "n2":
            self.waiting = self.peers
        elif self.id == "n3":
            self.id, self.peers = 3, ["n3"]
    def do_remove(self):
        (self.peers if self.id == "n1" else self.waiting).remove("n3")
        done()
    def do_read(self):
        self.seen = (self.id, list(self.peers))
        done()
==== checks
def always_given():
    return [(n.id, n.peers) for n in nodes(A)] == [("n1", ["n2", "n3"]), ("n2", ["n1", "n3"]), ("n3", ["n1", "n2"])]
====
cluster script
command n1 remove
command n2 remove
command n1 read
command n2 read
command n3 read
`)
	for slot, want := range []string{"seen=('n1', ['n2'])", "seen=('n2', ['n1'])", "seen=(3, ['n3'])"} {
		if got := fields(r, slot); !strings.Contains(got, want) {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

func TestFunctionsCanBeStored(t *testing.T) {
	passes(t, `BASE = 100
def double(n):
    return 2 * n
class A:
    durable = ["calls"]
    def __init__(self):
        self.calls, self.seen = {}, []
    def add(self, n):
        self.seen.append(n)
        return n + 1
    def do_store(self):
        k = 5
        def nested(n, *, by=k + 1):
            return [n * by + i for i in range(2)]
        self.calls = {"top": double, "bound": self.add, "lambda": lambda n, m=2: self.add(n * m) + k + BASE, "def": nested,
                      "builtin": str, "method": [1, 3].index, "unbound": int.bit_length}
        set_timer("call", 1, self.add)
        done()
    def timer_call(self, f):
        assert f(1) == 2 and self.seen == [1]
    def do_call(self):
        assert [f(3) for f in self.calls.values()] == [6, 4, 112, [18, 19], "3", 1, 2]
        assert self.calls["top"] is double and self.calls["builtin"] is str and self.seen == [3, 6]
        done()
====
cluster script
command n1 store
run 1s
crash n1
restart n1
command n1 call
run 1s
expect acknowledged = 2
`)
}

func TestALabsChecksReplaceTheSubmissionsOwn(t *testing.T) {
	r := passes(t, `class A:
    def do_go(self):
        done(1)
class Spec:
    def do_go(self, missing):
        return 2
class Check:
    commands = ["n9 unknown"]
    assume = ["reliable"]
def after_step(node, extra):
    assert False
def always_wrong():
    return False
def always_right():
    return False
def goal_shared():
    return 1
def goal_acknowledged():
    return 9
def goal_helper(x):
    return x
def goal_own():
    return 3
==== checks
def always_right():
    return True
def goal_shared():
    return 2
====
cluster script
command n1 go
run 1s
expect acknowledged = 1
expect shared = 2
expect own = 3
`)
	if r.Main().Recording().Head().Protocol().Assumes.Reliable {
		t.Error("the submission chose a kinder network")
	}
}
