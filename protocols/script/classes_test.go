package script_test

import "testing"

func TestNodesInheritAndUseDecorators(t *testing.T) {
	passes(t, `import functools
from abc import ABC, abstractmethod
def counted(handler):
    @functools.wraps(handler)
    def wrapper(self, *args, **kwargs):
        self.calls += 1
        return handler(self, *args, **kwargs)
    return wrapper
class Base(ABC):
    durable = ["calls", "__term"]
    LIMITS = {"low": 1}
    def __init__(self):
        self.calls = self.__term = 0
    @property
    def term(self):
        return self.__term
    @term.setter
    def term(self, term):
        self.__term = max(self.__term, term)
    @staticmethod
    def majority():
        return len(nodes(Server)) // 2 + 1
    @classmethod
    def size(cls):
        return len(nodes(cls))
    @counted
    def on_term(self, sender, term):
        self.term = term
        self.changed(sender)
    @abstractmethod
    def changed(self, sender): ...
class Printing:
    def __repr__(self):
        return f"<{type(self).__name__} {self.id} {self.term}>"
class Server(Printing, Base):
    def __init__(self):
        super().__init__()
        self.spare = 1
    def changed(self, sender):
        self.term = 0
        del self.spare
        send(sender, "fine", str(self))
    def on_ok(self, sender, text):
        assert text == "<Server n2 5>" and isinstance(self, Base) and self.__class__ is Server
        assert (self.majority(), self.size(), self.LIMITS["low"], vars(self)["spare"]) == (2, 3, 1, 1)
        done()
    on_fine = on_ok
    def do_go(self):
        send("n2", "term", 5)
def goal_term():
    return sum(n.term + 10 * n.calls + 100 * hasattr(n, "spare") for n in nodes(Server))
====
cluster script
command n1 go
run 1s
expect acknowledged = 1
expect term = 215
crash n2
restart n2
expect term = 315
`)
}

func TestObjectsSurviveBeingStoredSentAndRestored(t *testing.T) {
	passes(t, `from dataclasses import dataclass, field
from enum import Enum, IntEnum
from typing import NamedTuple
class Stamp(NamedTuple):
    n: int
    who: str = ""
@dataclass(frozen=True, order=True)
class Ballot:
    n: int
class Kind(str, Enum):
    LONG = "a value of some length"
class Level(IntEnum):
    ONE = 1
class Request:
    def __init__(self):
        self.me = self
class Log(list):
    owner = None
ZERO, MISSING = Ballot(0), object()
class A:
    durable = ["keys", "requests", "first", "log", "constants"]
    class Phase(Enum):
        IDLE = 1
    def __init__(self):
        self.keys = self.requests = self.first = self.log = self.constants = None
    def do_fill(self):
        self.keys = {Stamp(1): 1, Ballot(2): 2, Kind.LONG: 3, Level.ONE: 4, A.Phase.IDLE: 5, ZERO: 6, frozenset([Ballot(3)]): 7}
        self.first = Request()
        self.requests = {self.first, Request()}
        self.log = Log([Stamp(2)])
        self.log.owner = self.id
        self.constants = (ZERO, MISSING, Stamp, self.Phase.IDLE)
        done()
    def do_go(self):
        self.verify(self.keys, self.log, self.constants)
        assert self.first in self.requests and len(self.requests) == 2 and self.first.me is self.first
        set_timer("never", 10, Ballot(1), Stamp(1))
        cancel_timer("never", Ballot(1), Stamp(1))
        send("n2", "all", self.keys, self.log, self.constants)
    def timer_never(self, ballot, stamp):
        assert False
    def verify(self, keys, log, constants):
        assert [keys[k] for k in [(1, ""), Ballot(2), Kind.LONG.value, 1, A.Phase(1), Ballot(0), frozenset([Ballot(3)])]] == [1, 2, 3, 4, 5, 6, 7]
        assert (type(log), log.owner, log[0].n) == (Log, "n1", 2)
        assert all(a is b for a, b in zip(constants, (ZERO, MISSING, Stamp, A.Phase.IDLE)))
    def on_all(self, sender, keys, log, constants):
        self.verify(keys, log, constants)
        send(sender, "ok")
    def on_ok(self, sender):
        done()
====
cluster script
command n1 fill
run 1s
command n1 go
run 1s
crash n1
restart n1
command n1 go
run 1s
expect acknowledged = 3
`)
}
