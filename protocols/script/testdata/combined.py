"""Pairs of functions: the first makes a value, and the second uses it.

After a change, record CPython's results: python3 combined.py > combined.expected
"""
import bisect, copy, functools, heapq, itertools, json, operator, random
from collections import Counter, OrderedDict, defaultdict, deque, namedtuple
from contextlib import contextmanager, suppress
from dataclasses import asdict, astuple, dataclass, field, replace
from enum import Enum, IntEnum, auto
from types import SimpleNamespace
from typing import NamedTuple

Entry = namedtuple("Entry", "term value")
class Ballot(NamedTuple):
    n: int
    by: str = "n1"
    def after(self): return self._replace(n=self.n + 1)
class Role(Enum):
    FOLLOWER = auto()
    LEADER = auto()
class Kind(str, Enum):
    GET = "get"
class Level(IntEnum):
    OFF = 0
    ON = 1
@dataclass
class Put:
    key: str
    values: list = field(default_factory=list)
@dataclass(frozen=True, order=True)
class Stamp:
    n: int
    by: str = field(default="", compare=False)
@dataclass(unsafe_hash=True)
class Cell:
    n: int
class Stale(ValueError):
    def __init__(self, term, by):
        super().__init__(f"term {term}")
        self.term, self.by = term, by
@functools.total_ordering
class Job:
    def __init__(self, n): self.n = n
    def __lt__(self, other): return self.n < other.n
    def __eq__(self, other): return self.n == other.n
    def __repr__(self): return f"Job({self.n})"
class Name:
    def __init__(self, x): self.x = x
    def __eq__(self, other): return self.x == getattr(other, "x", other)
    def __hash__(self): return hash(self.x)
    def __repr__(self): return f"Name({self.x!r})"
class Log:
    def __init__(self, *entries): self.entries = list(entries)
    @property
    def last(self): return self.entries[-1]
    @functools.cached_property
    def total(self): return sum(self.entries)
    def __len__(self): return len(self.entries)
    def __iter__(self): yield from self.entries
    def add(self, x): self.entries.append(x)
class Clock(dict):
    def __missing__(self, key): return 0
class Tally(Counter):
    def top(self): return self.most_common(1)
class Slots:
    __slots__ = ("a", "b")
    def __init__(self): self.a = 1
class Peer:
    def __init__(self, name): self.name, self.peers = name, set()
    def __hash__(self): return hash(self.name)
    def __eq__(self, other): return self.name == other.name
class Guarded:
    def __init__(self): object.__setattr__(self, "writes", [])
    def __setattr__(self, name, v): self.writes.append(name)
    def __getattr__(self, name): raise AttributeError(name)
class Plain: pass

def shape(x):
    match x:
        case Put(key, [first, *rest]): return key, first, rest
        case Put(key=key): return key
        case Ballot(n, by) if n > 1: return by
        case Stale(term=term): return term
        case Role.LEADER | Kind.GET: return "member"
        case {"op": op, **rest}: return op, rest
        case str(s): return s
        case [a, b]: return b, a
        case _: return None
def caught(f, *args):
    try: return f(*args)
    except Stale as e: return e.term, e.by, str(e), e.args
    except Exception as e: return type(e).__name__
def throw(e): raise e
def chained():
    try:
        try: {}["k"]
        except KeyError as e: raise Stale(1, "a") from e
    except Stale as e: return e
def first(xs): return next(iter(xs))
def twice(x): return [x, x]
def after(x, change):
    change(x)
    return x
def counter():
    n = 0
    def step():
        nonlocal n
        n += 1
        return n
    return step, lambda: n
def ring():
    a, b = Peer("a"), Peer("b")
    a.peers.add(b)
    b.peers.add(a)
    return a
def changed_in_set():
    c = Cell(1)
    cells = {c}
    c.n = 2
    return c, cells
def keyed_by_identity():
    a, b = Plain(), Plain()
    return a, b, {a: 1, b: 2}, {a, b}
def votes():
    d = defaultdict(set)
    d[Role.LEADER] |= {Entry(2, "b"), Entry(1, "a")}
    return d
@contextmanager
def undo(log):
    size = len(log)
    try: yield log
    except IndexError: del log.entries[size:]
def rolled_back(log):
    with undo(log):
        log.add(9)
        Log().last
    with suppress(Stale): raise Stale(1, 2)
    return list(log)

CASES = [
    (lambda: [Put("k", [1, 2]), Put("e"), Ballot(2), Ballot(1)], lambda x: [shape(v) for v in x]),
    (lambda: [Stale(3, "a"), Role.LEADER, Role.FOLLOWER, "get"], lambda x: [shape(v) for v in x]),
    (lambda: [deque([1, 2]), OrderedDict(op=1, b=2), Clock(op=2), Counter(a=1), defaultdict(int)], lambda x: ([shape(v) for v in x], x[4])),
    (lambda: deque([Stale(3, "n2")], maxlen=2), lambda x: (caught(throw, x.popleft()), x)),
    (chained, lambda e: (e, e.__cause__, e.__context__ is e.__cause__, e.__suppress_context__)),
    (lambda: Stale(1, "a"), lambda e: (isinstance(e, ValueError), f"{e}|{e!r}", e.by)),
    (votes, lambda d: (sorted(d[Role.LEADER]), (1, "a") in d[Role.LEADER], d[Role.FOLLOWER], list(d))),
    (votes, lambda d: (max(copy.deepcopy(d)[Role.LEADER]).value, d.copy().default_factory)),
    (Log, lambda x: (caught(lambda: x.last), caught(hasattr, x, "last"), bool(x), caught(setattr, x, "last", 1))),
    (lambda: after(Log(1, 2), lambda x: (x.total, x.add(3))), lambda x: (x.total, list(x), vars(x))),
    (lambda: Log(1), rolled_back),
    (lambda: twice(Put("k")), lambda x: after(copy.deepcopy(x), lambda y: y[0].values.append(1)) + x),
    (lambda: Put("k"), lambda x: (after(copy.copy(x), lambda y: y.values.append(1)), x, replace(x, key="j"))),
    (lambda: Put("k", [Entry(1, Stamp(2)), {Role.LEADER: Cell(1)}]), lambda x: (asdict(x), astuple(x))),
    (lambda: [Job(3), Job(1), Job(2)], lambda x: (sorted(x, reverse=True), max(x), x[0] >= x[1], x.index(Job(2)), caught(set, x))),
    (lambda: [(1, Job(3)), (1, Job(4))], lambda x: (heapq.heappushpop(x, (1, Job(5))), x)),
    (lambda: [Stamp(1), Stamp(3)], lambda x: after(x, lambda y: bisect.insort(y, Stamp(1, "b")))),
    (lambda: {Stamp(1, "a"): 1}, lambda d: after(d, lambda y: y.update({Stamp(1, "b"): 2}))),
    (lambda: Stamp(1), lambda x: (caught(setattr, x, "n", 2), hash(x) == hash(Stamp(1)), caught(lambda: x < (1,)))),
    (lambda: {Ballot(1): 0}, lambda d: [(k.after(), k._asdict(), d[1, "n1"], k + (1,), type(k[:1])) for k in d]),
    (lambda: (Entry(1, 2), (1, 2), Ballot(1, 2)), lambda x: (x, len(set(x)), [type(v).__name__ for v in x])),
    (lambda: {Kind.GET: 1, Level.ON: 2}, lambda d: (d["get"], d[1], d[True], d[1.0], json.dumps(d))),
    (lambda: {True: "t", (False, 1): "p"}, lambda d: (d[Level.ON], d[Level.OFF, Level.ON], Level.OFF in d)),
    (lambda: {(Level.ON, False)}, lambda s: ((True, 0) in s, (1, Level.OFF) in s, (0, 0) in s)),
    (lambda: {Name("a"): 1, Name(2): 2, Name((1, "b")): 3}, lambda d: (d["a"], d[2], d[2.0], d[1, "b"], "z" in d, d.pop("a"), "a" in d)),
    (lambda: {"a": 1, ("b", 1): 2}, lambda d: (d[Name("a")], d[Name("b"), 1], after(d, lambda y: y.update({Name("a"): 5})))),
    (lambda: set(range(100)), lambda s: (len(s | {Name(5)}), len(s - {Name(5)}), s.remove(Name(7)), Name(7) in s, s.add(7), Name(7) in s)),
    (lambda: Name(None), lambda x: (x == None, x != None, x is None, None == x, x in [None])),
    (lambda: Clock(b=1, a=2), lambda c: (c["z"], c.get("z"), list(c), c == {"a": 2, "b": 1}, json.dumps(c), {**c}, type(c.copy()))),
    (lambda: Tally("abb"), lambda t: (t.top(), t["z"], t + Counter("a"), t.total())),
    (lambda: Counter([Role.LEADER, Entry(1, 2), (1, 2)]), lambda c: (c.most_common(), list(c.elements()))),
    (Slots, lambda x: (x.a, caught(lambda: x.b), caught(setattr, x, "c", 1), copy.copy(x).a)),
    (ring, lambda a: [(b.name, a in b.peers, list(b.peers)[0] is a) for b in a.peers]),
    (keyed_by_identity, lambda x: (x[2][x[0]], x[2][x[1]], x[0] in x[3], len(x[3]), Plain() in x[3])),
    (lambda: copy.deepcopy(keyed_by_identity()), lambda x: (x[2][x[1]], x[0] in x[3])),
    (changed_in_set, lambda x: (list(x[1]), Cell(1) in x[1], list(x[1])[0] is x[0])),
    (Guarded, lambda x: (setattr(x, "a", 1), x.writes, hasattr(x, "a"))),
    (counter, lambda x: (x[0](), x[0](), x[1]())),
    (lambda: [(log, log.add) for log in [Log()]][0], lambda x: (x[1](4), x[0].last, x[1] == x[0].add)),
    (lambda: [(q, q.append) for q in [deque()]][0], lambda x: (x[1](4), x[0])),
    (lambda: defaultdict(functools.partial(deque, maxlen=1)), lambda d: (d[1].extend("ab"), d[1])),
    (lambda: defaultdict(Log), lambda d: (d[1].add(2), d[1].last)),
    (lambda: {Role.LEADER: Stale, Kind.GET: Entry}, lambda d: (caught(throw, d[Role.LEADER](1, 2)), d["get"](1, 2))),
    (lambda: OrderedDict([(Stamp(2), 1), (Stamp(1), 2)]), lambda d: (d.move_to_end(Stamp(2)), d, d == OrderedDict(reversed(d.items())))),
    (lambda: SimpleNamespace(z=Role.LEADER, a=deque([1])), lambda x: (x, x == copy.deepcopy(x), list(vars(x)))),
    (lambda: {frozenset({Role.LEADER, Stamp(1)}): 1}, lambda d: d[frozenset([Stamp(1), Role.LEADER])]),
    (lambda: after(random.Random(3), lambda r: r.random()), lambda r: (copy.deepcopy(r).random(), r.choice(list(Role)))),
    (lambda: [Entry(1, "a"), Entry(1, "b"), Entry(2, "c")], lambda x: [(k, len(list(g))) for k, g in itertools.groupby(x, operator.attrgetter("term"))]),
    (lambda: itertools.cycle(Role), lambda c: [next(c) for _ in range(3)]),
    (lambda: twice(Entry(1, [])), lambda x: (x[0].value.append(1), x)),
    (lambda: [Level.ON, 1, True, 1.0, -0.0, Kind.GET, "get"], lambda x: (x, f"{x[0]} {x[5]} {x[0]:03d}", x[0] + 1, x[5].upper())),
    (lambda: [Put("k"), deque(), {1}], lambda x: [caught(f, v) for v in x for f in (hash, json.dumps)]),
    (deque, lambda x: caught(lambda: list(first(x) for _ in "a"))),
    (lambda: Job(1), lambda x: caught(lambda: x == None)),
    (lambda: defaultdict(set, {1: {2}}), lambda d: (d | {3: 4}, dict(d), sorted(d.items()), d.setdefault(5, 6), d.pop(1))),
    (lambda: Counter(a=2, b=-1), lambda c: (+c, c.subtract("ab"), c, c == Counter(a=1, b=-2, z=0))),
    (lambda: deque([Entry(1, "a")] * 2, 3), lambda q: (q.extendleft([1, 2]), q.rotate(), q, q.count((1, "a")), caught(q.insert, 0, 0))),
    (lambda: twice(deque([1])), lambda x: (x[0].append(2), x[1], caught(lambda: [x[0].append(v) for v in x[1]]))),
    (lambda: after(Put("k"), lambda p: p.values.append(p)), lambda p: (p, p.values[0] is p, copy.deepcopy(p).values[0].key)),
    (lambda: after(Put("k"), lambda p: setattr(p, "extra", 1)), lambda p: (p, p.extra, p == Put("k"), vars(p))),
    (lambda: after(Put("k"), lambda p: delattr(p, "key")), lambda p: (hasattr(p, "key"), caught(shape, p))),
    (lambda: after(Clock(a=1), lambda c: setattr(c, "owner", c)), lambda c: (c.owner is c, c.owner["a"])),
    (lambda: [(c, c) for c in [Clock()]][0], lambda x: (x[0].update(a=1), x[1])),
    (lambda: [(v, Clock(a=v)) for v in [[]]][0], lambda x: (x[0].append(1), x[1])),
    (lambda: [(v, Stale(v, v)) for v in [[]]][0], lambda x: (x[0].append(1), x[1].by, x[1].term is x[0])),
    (lambda: [(v, functools.partial(bisect.insort, v)) for v in [[2]]][0], lambda x: (x[1](1), x[0])),
    (lambda: [(p, dict(vars(p))) for p in [Put("k")]][0], lambda x: (x[1]["values"].append(1), x[0])),
    (lambda: [lambda n=n: Ballot(n) for n in range(2)], lambda fs: [f() for f in fs]),
    (lambda: [Role.LEADER, Role], lambda x: (x[1](2) is x[0], x[1]["LEADER"].value, caught(x[1], 9), caught(sorted, Role))),
    (lambda: {Role.LEADER, Role.FOLLOWER, Kind.GET, Level.ON}, lambda s: (s >= set(Role), "get" in s, True in s, len(s - {1}))),
    (lambda: {frozenset({1, 2}), frozenset({3})}, lambda s: ({2, 1} in s, s.discard({3}), s)),
    (lambda: {Stamp(n): n for n in range(50, 0, -1)}, lambda d: (next(iter(d)), min(d), d.pop(Stamp(7, "x")), len(d))),
    (lambda: {(Stamp(1), Role.LEADER): Put("k")}, lambda d: shape(d[Stamp(1), Role.LEADER])),
    (lambda: [Ballot(2), Entry(1, "z"), (1, "a")], lambda x: (sorted(x), json.dumps(x), "%s %s" % x[0], dict(x))),
    (lambda: [Job(2), Job(1)], lambda x: (sorted(x, key=functools.cmp_to_key(lambda a, b: b.n - a.n)), caught(sorted, x + [1]))),
    (lambda: after(Stale(1, 2), lambda e: e.add_note("n")), lambda e: (e.__notes__, caught(throw, e), caught(throw, e))),
    (lambda: [KeyError("k"), StopIteration(3)], lambda x: (str(x[0]), x[1].value, x[0] == KeyError("k"), len({x[0], x[0]}))),
    (lambda: Log(3, 1), lambda x: (sorted(x), 1 in x, [*zip(x, x)], dict.fromkeys(x), caught(reversed, x))),
    (lambda: OrderedDict(a=1), lambda d: [(d.update(b=2), list(items)) for items in [d.items()]]),
    (lambda: Name("a"), lambda x: (shape(x), Counter([x, "a"]), defaultdict(int, a=1)[x], x in OrderedDict(a=1).keys())),
]

if __name__ == "__main__":
    for make, use in CASES:
        print(repr(use(make())))
