"""Everyday Python: a named tuple for the request, a defaultdict of dataclasses for the sessions, and an exception for a stale request."""

from collections import defaultdict
from dataclasses import dataclass
from typing import NamedTuple, Optional

class Request(NamedTuple):
    seq: int
    amount: int

@dataclass
class Session:
    seq: int = 0
    result: int = 0

class StaleRequest(Exception):
    pass

class Server:
    count = 1
    durable = ["total", "sessions"]

    def __init__(self) -> None:
        self.total = 0
        self.sessions: dict[str, Session] = defaultdict(Session)

    def execute(self, session: Session, request: Request) -> int:
        if request.seq < session.seq:
            raise StaleRequest(request.seq)
        if request.seq > session.seq:
            self.total += request.amount
            session.seq, session.result = request.seq, self.total
        return session.result

    def on_request(self, sender: str, request: Request) -> None:
        try:
            send(sender, "response", request.seq, self.execute(self.sessions[sender], request))
        except StaleRequest as stale:
            print(f"ignoring request {stale}")

class Client:
    def __init__(self) -> None:
        self.calls = 0
        self.pending: Optional[Request] = None

    def do_add(self, n: int) -> None:
        self.calls += 1
        self.pending = Request(self.calls, n)
        self.timer_retry()

    def timer_retry(self) -> None:
        if self.pending is not None:
            send("n1", "request", self.pending)
            set_timer("retry", 200)

    def on_response(self, sender: str, seq: int, total: int) -> None:
        match self.pending:
            case Request(seq=expected) if expected == seq:
                self.pending = None
                done(total)
