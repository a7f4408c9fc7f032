"""A saga books a trip step by step, and compensates if a step fails. It uses dataclasses, an enum and match."""
from dataclasses import dataclass, field
from enum import Enum

BUG_FORGETS_CANCELLATION = False

class Booking(Enum):
    NONE = "none"
    BOOKED = "booked"
    CANCELLED = "cancelled"

@dataclass
class Trip:
    todo: list[str]
    tried: list[str] = field(default_factory=list)
    failed: bool = False

    @property
    def finished(self) -> bool:
        return not (self.tried if self.failed else self.todo)

class Orchestrator:
    count = 1
    durable = ["trip"]

    def __init__(self) -> None:
        self.trip: Trip | None = None

    def start(self) -> None:
        if self.trip and not self.trip.finished:
            self.timer_give_up()

    def do_book(self) -> None:
        if self.trip:
            refuse("this saga has already run")
        else:
            self.trip = Trip(todo=nodes(Service))
            self.proceed()

    def proceed(self) -> None:
        match self.trip:
            case Trip(finished=True, failed=failed):
                cancel_timer("give_up")
                done("cancelled" if failed else "booked")
                return
            case Trip(failed=True, tried=[*_, last]):
                send(last, "cancel")
            case Trip(todo=[first, *_]):
                self.trip.tried.append(first)
                send(first, "book")
        set_timer("give_up", 100)

    def timer_give_up(self) -> None:
        self.trip.failed = True
        self.proceed()

    def on_booked(self, sender: str, ok: bool) -> None:
        if not self.trip.failed and self.trip.todo[:1] == [sender]:
            self.trip.todo.pop(0)
            self.trip.failed = not ok
            self.proceed()

    def on_cancelled(self, sender: str) -> None:
        if self.trip.tried[-1:] == [sender]:
            self.trip.tried.pop()
            self.proceed()

class Service:
    count = 2
    durable = ["booking"]

    def __init__(self) -> None:
        self.booking = Booking.NONE

    def on_book(self, sender: str) -> None:
        if self.booking is Booking.NONE:
            self.booking = choose([Booking.BOOKED, Booking.CANCELLED])  # it may be sold out
        send(sender, "booked", self.booking is Booking.BOOKED)

    def on_cancel(self, sender: str) -> None:
        # A cancellation can overtake the request that it cancels, so it must be remembered.
        self.booking = Booking.NONE if BUG_FORGETS_CANCELLATION else Booking.CANCELLED
        send(sender, "cancelled")

def always_all_or_nothing():
    for o in nodes(Orchestrator):
        if o.trip and o.trip.finished:
            for s in nodes(Service):
                assert (s.booking is Booking.BOOKED) != o.trip.failed, f"the trip is over, but {s.id} is {s.booking.value}"

class Check:
    commands = ["n1 book"]
    faults = ["crash=1", "dup=1", "timeout=2"]
====
cluster script seed=1
command n1 book
run 1s
expect acknowledged = 1
