"""ABD in everyday Python. Each phase is an object that carries its request and its replies, and retries have jitter."""
from __future__ import annotations

import random
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import NamedTuple, Optional

class Kind(Enum):
    READ = auto()
    WRITE = auto()

class Timestamp(NamedTuple):
    counter: int = 0
    writer: str = ""

@dataclass(frozen=True, order=True)
class Version:
    timestamp: Timestamp = Timestamp()
    value: Optional[int] = field(default=None, compare=False)

@dataclass
class Phase:
    number: int
    version: Optional[Version] = None  # to store; None in a query
    replies: dict[str, Optional[Version]] = field(default_factory=dict)

class Server:
    durable = ["version"]

    def __init__(self):
        self.version = Version()

    def on_query(self, sender, number: int):
        send(sender, "reply", number, self.version)

    def on_store(self, sender, number: int, version: Version):
        self.version = max(self.version, version)
        send(sender, "reply", number, None)

class Client:
    def __init__(self):
        self.phases = 0
        self.phase: Optional[Phase] = None

    @property
    def quorum(self) -> int:
        return len(nodes(Server)) // 2 + 1

    def do_write(self, value: int):
        self.command = (Kind.WRITE, value)
        self.begin()

    def do_read(self):
        self.command = (Kind.READ,)
        self.begin()

    def begin(self, version: Optional[Version] = None):
        self.phases += 1
        self.phase = Phase(self.phases, version)
        self.timer_retry()

    def timer_retry(self):
        silent = set(nodes(Server)) - self.phase.replies.keys()
        if self.phase.version is None:
            send(silent, "query", self.phase.number)
        else:
            send(silent, "store", self.phase.number, self.phase.version)
        set_timer("retry", 100 + random.randint(0, 20))

    def on_reply(self, sender, number: int, version: Optional[Version]):
        if self.phase is None or number != self.phase.number:
            return
        self.phase.replies[sender] = version
        if len(self.phase.replies) < self.quorum:
            return
        match self.command, self.phase.version:
            case (Kind.READ,), None:
                self.begin(max(self.phase.replies.values()))
            case (Kind.WRITE, value), None:
                newest = max(self.phase.replies.values())
                self.begin(Version(Timestamp(newest.timestamp.counter + 1, self.id), value))
            case (kind, *_), stored:
                self.phase = None
                cancel_timer("retry")
                done("ok" if kind is Kind.WRITE else stored.value)
