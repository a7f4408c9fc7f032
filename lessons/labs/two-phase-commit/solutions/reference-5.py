"""Two-phase commit in everyday Python. The status is an Enum, the decision is a property, and a participant asks by repeating its vote."""
import random
from dataclasses import dataclass, field
from enum import Enum

class Status(Enum):
    WORKING = "working"
    PREPARED = "prepared"
    COMMITTED = "committed"
    ABORTED = "aborted"

@dataclass
class Transaction:
    votes: dict[str, Status] = field(default_factory=dict)
    expired: bool = False

class Coordinator:
    count = 1
    durable = ["transaction"]

    def __init__(self):
        self.transaction: Transaction | None = None

    @property
    def decision(self) -> Status | None:
        match self.transaction:
            case Transaction(votes, expired) if expired or Status.ABORTED in votes.values():
                return Status.ABORTED
            case Transaction(votes) if votes.keys() == set(nodes(Participant)):
                return Status.COMMITTED
        return None

    def start(self):
        if self.transaction:
            self.timer_expire()

    def do_commit(self):
        if self.decision:
            done(self.decision)
        else:
            self.transaction = Transaction()
            send(nodes(Participant), "prepare")
            set_timer("expire", 800)

    def on_vote(self, sender, status: Status):
        if self.decision:
            send(sender, "decision", self.decision)
        else:
            self.transaction.votes[sender] = status
            self.announce()

    def timer_expire(self):
        if not self.decision:
            self.transaction.expired = True
            self.announce()

    def announce(self):
        if decision := self.decision:
            send(nodes(Participant), "decision", decision)
            done(decision)

class Participant:
    durable = ["status"]

    def __init__(self):
        self.status = Status.WORKING

    def start(self):
        self.timer_vote()

    def do_abort(self):
        if self.status is Status.WORKING:
            self.status = Status.ABORTED
        done(self.status)

    def on_prepare(self, sender):
        match self.status:
            case Status.WORKING:
                self.status = Status.PREPARED
                self.timer_vote()
            case Status.ABORTED:
                send(sender, "vote", self.status)

    def timer_vote(self):
        if self.status is Status.PREPARED:
            send("n1", "vote", self.status)
            set_timer("vote", random.randint(100, 300))

    def on_decision(self, sender, decision: Status):
        self.status = decision
