"""Primary-backup in everyday Python. The primary executes at once, holds its responses, and forwards in batches."""
from __future__ import annotations

import random
from collections import deque
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import NamedTuple

class Role(Enum):
    PRIMARY = auto()
    BACKUP = auto()
    ALONE = auto()

@dataclass(frozen=True)
class Request:
    client: str
    seq: int
    text: str = ""

class Response(NamedTuple):
    seq: int
    result: str

@dataclass
class Store:
    data: str = ""
    executed: int = 0
    last: dict[str, Response] = field(default_factory=dict)

    def execute(self, request: Request) -> Response:
        self.executed += 1
        last = self.last.get(request.client)
        if last is None or request.seq > last.seq:
            self.data += request.text
            self.last[request.client] = Response(request.seq, self.data)
        return self.last[request.client]

class Server:
    count = 2

    def __init__(self):
        self.role = Role.PRIMARY if self.id == "n1" else Role.BACKUP
        self.store = Store()
        self.held: deque[tuple[Request, Response]] = deque()

    @property
    def released(self) -> int:
        return self.store.executed - len(self.held)

    def release(self, count: int) -> None:
        while self.released < count:
            request, response = self.held.popleft()
            send(request.client, "response", response)
        if not self.held:
            cancel_timer("replicate")

    def do_promote(self):
        self.role = Role.ALONE
        self.release(self.store.executed)
        done()

    def on_request(self, sender, request: Request):
        match self.role:
            case Role.ALONE:
                send(sender, "response", self.store.execute(request))
            case Role.PRIMARY if all(request != other for other, _ in self.held):
                self.held.append((request, self.store.execute(request)))
                self.timer_replicate()

    def timer_replicate(self):
        send(self.peers, "batch", self.released, [request for request, _ in self.held])
        set_timer("replicate", random.randint(50, 80))

    def on_batch(self, sender, first: int, requests: list[Request]):
        if self.role is Role.BACKUP:
            for request in requests[self.store.executed - first:]:
                self.store.execute(request)
            send(sender, "executed", self.store.executed)

    def on_executed(self, sender, count: int):
        self.release(count)

class Client:
    def __init__(self):
        self.servers = deque(["n1", "n2"])
        self.seq = 0
        self.pending: Request | None = None

    def do_append(self, text: str):
        self.seq += 1
        self.pending = Request(self.id, self.seq, text)
        self.transmit()

    def do_read(self):
        self.do_append("")

    def transmit(self):
        send(self.servers[0], "request", self.pending)
        set_timer("retry", 100)

    def timer_retry(self):
        self.servers.rotate()
        self.transmit()

    def on_response(self, sender, response: Response):
        if self.pending and response.seq == self.pending.seq:
            self.pending = None
            cancel_timer("retry")
            done(response.result)
