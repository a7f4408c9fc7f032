"""Raft in everyday Python: an Enum, named tuples, a dataclass for each follower's progress, and random. After a rejection, the leader
halves the prefix."""
import random
from collections import defaultdict
from dataclasses import dataclass
from enum import Enum
from typing import Any, NamedTuple

class Role(str, Enum):
    FOLLOWER = "follower"
    CANDIDATE = "candidate"
    LEADER = "leader"

class Entry(NamedTuple):
    term: int
    value: Any

class Position(NamedTuple):
    term: int
    length: int

@dataclass
class Progress:
    prefix: int = 0
    matched: int = 0

class Server:
    durable = ["term", "voted_for", "log"]

    def __init__(self) -> None:
        self.status, self.term, self.voted_for = Role.FOLLOWER, 0, None
        self.log: list[Entry] = []
        self.commit_index = 0
        self.voters: defaultdict[int, set[str]] = defaultdict(set)
        self.progress: dict[str, Progress] = {}

    @property
    def quorum(self) -> int:
        return (len(self.peers) + 1) // 2 + 1

    def position(self, length: int) -> Position:
        return Position(self.log[length - 1].term if length else 0, length)

    def start(self) -> None:
        set_timer("alarm", random.randint(150, 300))

    def accepts(self, term: int) -> bool:
        if term > self.term:
            if self.status is Role.LEADER:
                self.start()
            self.status, self.term, self.voted_for = Role.FOLLOWER, term, None
        return term == self.term

    def timer_alarm(self) -> None:
        match self.status:
            case Role.LEADER:
                self.replicate(*self.peers)
                set_timer("alarm", 50)
            case _:
                self.status, self.term, self.voted_for = Role.CANDIDATE, self.term + 1, self.id
                send(self.peers, "request_vote", self.term, self.position(len(self.log)))
                self.start()

    def on_request_vote(self, sender: str, term: int, end: Position) -> None:
        if self.accepts(term) and self.voted_for in (None, sender) and end >= self.position(len(self.log)):
            self.voted_for = sender
            send(sender, "vote", term)
            self.start()

    def on_vote(self, sender: str, term: int) -> None:
        if self.accepts(term) and self.status is Role.CANDIDATE:
            self.voters[term].add(sender)
            if 1 + len(self.voters[term]) >= self.quorum:
                self.status = Role.LEADER
                self.progress = {peer: Progress(len(self.log)) for peer in self.peers}
                self.timer_alarm()

    def do_propose(self, value: Any) -> None:
        if self.status is not Role.LEADER:
            return refuse("not the leader")
        self.log.append(Entry(self.term, value))
        self.replicate(*self.peers)
        done()

    def replicate(self, *peers: str) -> None:
        for peer in peers:
            prefix = self.progress[peer].prefix
            send(peer, "append", self.term, self.position(prefix), self.log[prefix:], self.commit_index)

    def on_append(self, sender: str, term: int, after: Position, entries: list[Entry], commit_index: int) -> None:
        if not self.accepts(term):
            return
        self.status = Role.FOLLOWER
        self.start()
        if after.length > len(self.log) or self.position(after.length) != after:
            return send(sender, "rejected", term, after.length)
        matched = after.length + len(entries)
        if self.log[after.length:matched] != entries:
            self.log[after.length:] = entries
        self.commit_index = max(self.commit_index, min(commit_index, matched))
        send(sender, "accepted", term, matched)

    def on_rejected(self, sender: str, term: int, prefix: int) -> None:
        if self.accepts(term) and self.status is Role.LEADER and prefix == self.progress[sender].prefix:
            self.progress[sender].prefix //= 2
            self.replicate(sender)

    def on_accepted(self, sender: str, term: int, matched: int) -> None:
        if self.accepts(term) and self.status is Role.LEADER and matched > self.progress[sender].matched:
            self.progress[sender] = Progress(matched, matched)
            copies = 1 + sum(p.matched >= matched for p in self.progress.values())
            if copies >= self.quorum and self.log[matched - 1].term == term:
                self.commit_index = max(self.commit_index, matched)
