"""Everyday Python: one handler matches on dataclasses, a defaultdict holds each peer's outbox, and delivered is a property."""

from collections import defaultdict, deque
from dataclasses import dataclass
from typing import Final

RETRY_MS: Final = 250

@dataclass(frozen=True)
class Batch:
    values: frozenset[str]

@dataclass(frozen=True)
class Ack:
    values: frozenset[str]

class Node:
    def __init__(self) -> None:
        self._inbox: deque[str] = deque()
        self.outbox: dict[str, set[str]] = defaultdict(set)
        self.flushing = False

    @property
    def delivered(self) -> deque[str]:
        return self._inbox

    def do_broadcast(self, value: str) -> None:
        self._deliver(value)
        done()

    def _deliver(self, value: str) -> None:
        self._inbox.append(value)
        for peer in self.peers:
            self.outbox[peer].add(value)
        if not self.flushing:
            self.flushing = True
            set_timer("flush", 5)

    def timer_flush(self) -> None:
        for peer, values in self.outbox.items():
            if values:
                send(peer, "message", Batch(frozenset(values)))
        self.flushing = any(self.outbox.values())
        if self.flushing:
            set_timer("flush", RETRY_MS)

    def on_message(self, sender: str, message: Batch | Ack) -> None:
        match message:
            case Batch(values):
                for value in sorted(values.difference(self._inbox)):
                    self._deliver(value)
                send(sender, "message", Ack(values))
        self.outbox[sender] -= message.values
