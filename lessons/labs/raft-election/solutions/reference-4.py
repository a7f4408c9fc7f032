"""Raft's leader election in everyday Python: an Enum for the role, dataclasses for the messages and the durable state, and match."""
import random
from dataclasses import dataclass
from enum import Enum
from typing import Optional

class Role(Enum):
    FOLLOWER = "follower"
    CANDIDATE = "candidate"
    LEADER = "leader"

@dataclass
class Ballot:
    term: int = 0
    candidate: Optional[str] = None

@dataclass(frozen=True)
class Message:
    term: int

class VoteRequest(Message):
    pass

class Heartbeat(Message):
    pass

@dataclass(frozen=True)
class VoteReply(Message):
    granted: bool

class Server:
    durable = ["ballot"]

    def __init__(self) -> None:
        self.status = Role.FOLLOWER
        self.ballot = Ballot()
        self.voters: set[str] = set()

    @property
    def term(self) -> int:
        return self.ballot.term

    @property
    def voted_for(self) -> Optional[str]:
        return self.ballot.candidate

    def start(self) -> None:
        self.rearm()

    def rearm(self) -> None:
        set_timer("alarm", 50 if self.status is Role.LEADER else random.randint(150, 300))

    def timer_alarm(self) -> None:
        if self.status is Role.LEADER:
            send(self.peers, "message", Heartbeat(self.term))
        else:
            self.status, self.ballot, self.voters = Role.CANDIDATE, Ballot(self.term + 1, self.id), {self.id}
            send(self.peers, "message", VoteRequest(self.term))
        self.rearm()

    def on_message(self, sender: str, message: Message) -> None:
        if message.term > self.term:
            self.status, self.ballot = Role.FOLLOWER, Ballot(message.term)
            self.rearm()
        current = message.term == self.term
        match message:
            case VoteRequest():
                granted = current and self.voted_for in (None, sender)
                if granted:
                    self.ballot.candidate = sender
                    self.rearm()
                send(sender, "message", VoteReply(self.term, granted))
            case VoteReply(granted=True) if current and self.status is Role.CANDIDATE:
                self.voters.add(sender)
                if len(self.voters) > (len(self.peers) + 1) // 2:
                    self.status = Role.LEADER
                    self.timer_alarm()
            case Heartbeat() if current:
                self.status = Role.FOLLOWER
                self.rearm()
