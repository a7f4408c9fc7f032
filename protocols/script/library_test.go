package script_test

import "testing"

func TestTheLibrarysValuesSurviveHandlersMessagesAndCrashes(t *testing.T) {
	passes(t, `import functools, itertools, operator, random
from collections import Counter, OrderedDict, defaultdict, deque
class A:
    durable = ["all"]
    def __init__(self):
        self.all = {}
    def do_store(self):
        d = {"a": 1}
        self.all = dict(nested=defaultdict(lambda: defaultdict(int)), queues=defaultdict(deque), recent=deque("ab", maxlen=2),
                        votes=Counter("aab"), lru=OrderedDict(b=1, a=2), quorums={frozenset([True, 2]): 1}, d=d, keys=d.keys(),
                        ids=itertools.count(1), turn=itertools.cycle(self.peers), rng=random.Random(42), span=range(3),
                        double=functools.partial(operator.mul, 2))
        self.all["nested"]["x"]["y"] += next(self.all["ids"])
        assert self.all["rng"].random() == 0.6394267984578837 and next(self.all["turn"]) == "n2"
        done()
    def do_go(self):
        self.all["d"]["b"] = 2
        assert list(self.all["keys"]) == ["a", "b"]
        send(deque(["n2"]), "all", self.all)
    def on_all(self, sender, x):
        x["recent"].append("c")
        x["queues"][1].append(2)
        assert x["nested"] == {"x": {"y": 1}} and x["nested"]["new"]["y"] == 0 and x["queues"][1].popleft() == 2
        assert list(x["recent"]) == ["b", "c"] and x["votes"]["z"] == 0 and x["lru"].popitem(last=False) == ("b", 1)
        assert x["quorums"][frozenset([2, 1])] == 1 and x["keys"] == ["a", "b"] and x["double"](4) == 8 and 2 in x["span"]
        assert next(x["ids"]) == 2 and next(x["turn"]) == "n3" and x["rng"].random() == 0.025010755222666936
        assert 150 <= random.randint(150, 300) <= 300
        send({sender: 1}.keys(), "ok")
    def on_ok(self, sender):
        done()
def always_defaults_can_be_read():
    return all(n.all["nested"]["missing"]["y"] == 0 for n in nodes(A) if n.all)
====
cluster script
command n1 store
run 1s
crash n1
restart n1
command n1 go
run 1s
expect acknowledged = 2
`)
}
