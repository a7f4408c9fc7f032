package script_test

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// zoo stores a value of every kind, restores it from the disk, and sends it.
const zoo = `import random
from collections import Counter, OrderedDict, defaultdict, deque, namedtuple
from dataclasses import dataclass, field
from enum import Enum, IntEnum, auto

Entry = namedtuple("Entry", "term value")
MISSING = object()
class Phase(Enum):
    IDLE = auto()
class Kind(str, Enum):
    ZOO = "zoo"
class Level(IntEnum):
    LOW = 1
@dataclass(frozen=True, order=True)
class Stamp:
    n: int
    by: str = ""
@dataclass
class Request:
    acks: set = field(default_factory=set)
class Link:
    def __init__(self):
        self.next = self
class Stack(list):
    def top(self):
        return self[-1]

def make():
    request = Request()
    return {"entry": Entry(1, "a"), "phase": Phase.IDLE, "kind": Kind.ZOO, "level": Level.LOW, "requests": [request, request],
            "keys": {Stamp(2): 0, Stamp(1): 1, Entry(1, 2): 2, Phase.IDLE: 3, Kind.ZOO: 4, frozenset({2, 1}): 5},
            "stamps": {Stamp(2), Stamp(1)}, "deque": deque([1, 2], maxlen=2), "nested": defaultdict(lambda: defaultdict(list)),
            "counter": Counter("aab"), "ordered": OrderedDict(b=1, a=2), "link": Link(), "stack": Stack([1]), "class": Stamp,
            "missing": MISSING, "random": random.Random(7), "range": range(1, 9, 2), "error": KeyError("k"), "send": send}

def verify(z):
    fresh = make()
    assert list(z) == list(fresh)
    for name in z:
        assert name in ("link", "random", "error") or z[name] == fresh[name] and type(z[name]) is type(fresh[name]), name
    assert z["entry"].value == "a" and z["phase"] is Phase.IDLE and z["missing"] is MISSING and z["class"] is Stamp
    assert z["requests"][0] is z["requests"][1] and z["link"].next is z["link"] and z["stack"].top() == 1
    assert [z["keys"][k] for k in fresh["keys"]] == list(z["keys"].values()) and z["keys"]["zoo"] == 4 and Stamp(1) in z["stamps"]
    assert z["error"].args == ("k",) and z["deque"].maxlen == 2 and z["nested"].default_factory()["x"] == []

class Server:
    count = 2
    durable = ("zoo",)
    def __init__(self):
        self.zoo = None
    def start(self):
        if self.zoo:
            verify(self.zoo)
    def do_fill(self):
        self.zoo = make()
        set_timer("send", 10)
    def timer_send(self):
        verify(self.zoo)
        send(self.peers, Kind.ZOO, self.zoo)
    def on_zoo(self, sender, zoo):
        verify(zoo)
        assert zoo["random"].random() == random.Random(7).random()
        send(sender, "ok")
    def on_ok(self, sender):
        done()
====
cluster script
`

func TestEveryKindOfObjectSurvivesHandlersMessagesAndCrashes(t *testing.T) {
	r := passes(t, zoo+"command n1 fill\nrun 1s\ncrash n1\nrestart n1\nrun 1s\nexpect acknowledged = 1\n")
	for _, want := range []string{"Entry(term=1, value='a')", "Phase.IDLE", "[Request(acks=set()), Request(acks=set())]", "frozenset({1, 2})",
		"{Stamp(n=1, by=''), Stamp(n=2, by='')}", "deque([1, 2])", "Counter({'a': 2, 'b': 1})", "Link(next=...)", "'stack': [1]", "KeyError('k')"} {
		if got := fields(r, 0); !strings.Contains(got, want) {
			t.Errorf("%s\nlacks %s", got, want)
		}
	}
	if found := searched(t, zoo+"----\nask n1 fill\nfaults crash=1 dup=1 timeout=1\n"); found.Violation != nil || found.Distinct < 10 {
		t.Errorf("%+v", found)
	}
}

func TestObjectsAreComparedAsInPython(t *testing.T) {
	passes(t, `from collections import namedtuple
from enum import Enum, IntEnum
Pair = namedtuple("Pair", "a b")
class Word(str, Enum):
    OK = "ok"
class Level(IntEnum):
    LOW = 1
class A:
    def do_go(self):
        agree(Word.OK, Pair(Level.LOW, Word.OK))
        agree("ok", (1, "ok"))
        set_timer("t", Level.LOW, Pair(1, Word.OK))
        cancel_timer("t", (1, "ok"))
        done(Word.OK)
    def do_differ(self):
        agree("ok", Pair(2, "ok"))
    def timer_t(self, pair):
        assert False
class Spec:
    def do_go(self):
        return "ok"
====
cluster script
command n1 go
run 1s
expect linearizable
command n1 differ
expect violated agreement
`)
}

func TestEnumsAndRecordsAreDrawnAndNarrated(t *testing.T) {
	rec := passes(t, `from dataclasses import dataclass
from enum import Enum, auto
class Role(Enum):
    FOLLOWER = auto()
    BOSS = auto()
@dataclass
class Entry:
    index: int
    term: int
    value: str
class A:
    count = 1
    def __init__(self):
        self.status, self.log, self.last = Role.FOLLOWER, [], Entry(0, 0, "")
    def do_lead(self):
        self.status = Role.BOSS
        self.log.append(Entry(1, 7, "x"))
        self.last.term = 7
====
cluster script
command n1 lead
pause boss
`).Main().Recording()
	w := rec.Head()
	card := engine.DrawScene(w.Protocol(), w.Snapshot(nil)).Cards[0]
	if cell := card.Widgets[len(card.Widgets)-1].Lines[0].Cells[0]; card.StatusText != "boss" || cell.Text != "x" || cell.Epoch != 7 {
		t.Errorf("%s, %+v", card.StatusText, cell)
	}
	var effects []string
	for k := sim.EventID(1); k <= w.Count(); k++ {
		lines, _ := rec.Lines(k)
		for _, l := range lines {
			effects = append(effects, l.Effect)
		}
	}
	if got, want := strings.Join(effects, "|"), "status Role.FOLLOWER → Role.BOSS|log gains Entry(index=1, term=7, value='x')|last.term 0 → 7"; !strings.Contains(got, want) {
		t.Errorf("%s\nlacks %s", got, want)
	}
}

func TestNodeClassesInOrdinaryPython(t *testing.T) {
	r := passes(t, `from collections import deque
from dataclasses import dataclass, field
F = 1
BASE = 10
N = 2 * F + 1
STEP = 5
AMOUNT = 7
class Log:
    def __init__(self, node, notify):
        self.node, self.notify, self.entries = node, notify, []
    def add(self, x):
        self.entries.append((self.node.id, x))
        self.notify()
class Base:
    durable = {"log"}
    TIMEOUT: tuple = (1.5, 2 * BASE)
    def __init__(self):
        self.log, self.changes = Log(self, self.on_change), 0
    def on_change(self):
        self.changes += 1
    def on_any(self, sender, kind, *args, flag=False, **more):
        getattr(self, f"on_{kind}")(sender, *args, **more)
        assert flag
    def __repr__(self):
        return f"<{self.id}>"
class Server(Base):
    count = N
    durable = [*Base.durable, "extra"]
    def __init__(self):
        super().__init__()
        self.extra = 0
    @property
    def size(self):
        return len(self.log.entries)
    @staticmethod
    def majority():
        return len(nodes(Server)) // 2 + 1
    @classmethod
    def name(cls):
        return cls.__name__
    def do_add(self, client, n, unused):
        self.log.add(n)
        send(client, "added", f"{self} {self.name()} {self.size} {self.majority()}")
    def on_add(self, sender, n, *, times=1):
        self.do_add(sender, n * times, None)
        set_timer("retry", self.TIMEOUT)
    on_plus = on_add
    def timer_retry(self, by=STEP):
        self.log.add(by)
        del self.extra
@dataclass
class Client:
    seen: list = field(default_factory=list)
    def do_add(self, *, n=AMOUNT):
        send(deque(["n1"]), "any", "add", n, flag=True, times=2)
        send((s for s in ["n2"]), "plus", n)
        send({"n3": 1}.keys(), "add", n)
        set_timer("retry", 500.5, "a", "b")
    def on_added(self, sender, text):
        self.seen = sorted(self.seen + [text])
    def timer_retry(self, first, second):
        done(7)
class Spec:
    def do_add(self, *, n):
        return n
====
cluster script step=6
command c1 add
run 1s
crash n1
restart n1
expect acknowledged = 1
expect linearizable
`)
	if got, want := fields(r, 0), "changes=0 log=Log(node=self, notify=Base.on_change, entries=[('n1', 14), ('n1', 6)])"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
	if got, want := fields(r, 3), "seen=['<n1> Server 1 2', '<n2> Server 1 2', '<n3> Server 1 2']"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

const inspected = `from collections import defaultdict, namedtuple
Entry = namedtuple("Entry", "term value")
def now():
    return 1
class Helper:
    def __init__(self):
        self.n = now()
class A:
    def __init__(self):
        self.entries, self.votes, self.helper = [Entry(1, "a")], defaultdict(set), Helper()
    @property
    def log(self):
        return self.entries
    @property
    def ids(self):
        return nodes(A)
    @property
    def greedy(self):
        self.helper.n += 1
    @property
    def slow(self):
        while True: pass
class Unused:
    def __init__(self):
        self.n = 0
==== checks
class Helper:
    n = 2
Entry = 5
def always_read():
    for a in nodes(A):
        assert a.log == [(1, "a")] and a.log[0].term == 1 and a.ids == ["n1", "n2", "n3"] and not a.votes[9]
        assert a.helper.n == 1 and Helper.n == 2 and a in nodes(A)
`

func TestALabsChecksReadPropertiesAndObjectsButCannotChangeThem(t *testing.T) {
	if roles := passes(t, inspected).Main().Recording().Head().Protocol().Roles; len(roles) != 1 {
		t.Errorf("%d kinds of node", len(roles))
	}
	for use, want := range map[string]string{"a.greedy": "line 19: this value cannot be changed", "a.slow": "line 22: this step exceeded its budget",
		"a.log.clear()": "cannot be changed", "a.peers.clear()": "cannot be changed"} {
		if e := firstError(inspected + "        " + use + "\n"); e == nil || !strings.Contains(e.Error(), want) {
			t.Errorf("%s: got %v, want %s", use, e, want)
		}
	}
}

func TestACachedVerdictIsNotUsedAfterAFieldAppears(t *testing.T) {
	passes(t, `class A:
    def do_add(self):
        self.x = 1
def always_empty():
    return not vars(nodes(A)[0])
====
cluster script
command n2 add
command n3 add
command n1 add
expect violated empty
`)
}
