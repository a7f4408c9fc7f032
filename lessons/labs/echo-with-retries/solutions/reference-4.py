"""Everyday Python: a dataclass for the message, an enum for the client's state, and backoff with random jitter."""

import random
from dataclasses import dataclass
from enum import Enum, auto

class State(Enum):
    IDLE = auto()
    WAITING = auto()

@dataclass(frozen=True)
class Echo:
    call: int
    text: str

class Server:
    count = 1

    def on_request(self, sender: str, echo: Echo) -> None:
        send(sender, "reply", echo)

class Client:
    def __init__(self) -> None:
        self.state = State.IDLE
        self.current = Echo(0, "")
        self.attempts = 0

    @property
    def timeout(self) -> float:
        return min(100 * 2 ** min(self.attempts, 10), 5000) * random.uniform(1, 1.5)

    def do_echo(self, text: str) -> None:
        self.state, self.attempts = State.WAITING, 0
        self.current = Echo(self.current.call + 1, text)
        self.timer_retry()

    def timer_retry(self) -> None:
        send("n1", "request", self.current)
        set_timer("retry", self.timeout)
        self.attempts += 1

    def on_reply(self, sender: str, echo: Echo) -> None:
        match self.state:
            case State.WAITING if echo == self.current:
                self.state = State.IDLE
                cancel_timer("retry")
                done(echo.text)

if __name__ == "__main__":
    print(Echo(1, "hello"))
