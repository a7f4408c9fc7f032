"""Everyday Python: the CRDT is a dataclass of two Counters, value is a property, and each round of gossip goes to one random peer."""

import random
from collections import Counter
from dataclasses import dataclass, field

@dataclass
class PNCounter:
    plus: Counter = field(default_factory=Counter)
    minus: Counter = field(default_factory=Counter)

    def add(self, replica: str, n: int) -> None:
        (self.plus if n > 0 else self.minus)[replica] += abs(n)

    def __or__(self, other: "PNCounter") -> "PNCounter":
        return PNCounter(self.plus | other.plus, self.minus | other.minus)

class Replica:
    durable = ["counter"]

    def __init__(self) -> None:
        self.counter = PNCounter()

    @property
    def value(self) -> int:
        return self.counter.plus.total() - self.counter.minus.total()

    def start(self) -> None:
        set_timer("gossip", 150)

    def do_add(self, n: int) -> None:
        self.counter.add(self.id, n)
        done()

    def timer_gossip(self) -> None:
        send(random.choice(self.peers), "gossip", self.counter)
        self.start()

    def on_gossip(self, sender: str, counter: PNCounter) -> None:
        self.counter |= counter
