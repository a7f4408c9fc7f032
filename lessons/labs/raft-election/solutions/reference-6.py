"""Raft's leader election with a stopwatch that a 10 ms tick advances. Every request gets a reply, each outcome is another kind of
message, and a new leader's first heartbeat waits for the next tick."""
import random

TICK_MS = 10
HEARTBEAT_MS = 50

class Server:
    durable = ["term", "voted_for"]

    def __init__(self):
        self.status, self.term, self.voted_for = "follower", 0, None
        self.supporters = set()
        self.elapsed, self.deadline = 0, 0

    def start(self):
        self.rewind()
        set_timer("tick", TICK_MS)

    def rewind(self):
        self.elapsed, self.deadline = 0, random.randint(150, 300)

    def timer_tick(self):
        set_timer("tick", TICK_MS)
        self.elapsed += TICK_MS
        if self.status == "leader":
            if self.elapsed >= HEARTBEAT_MS:
                self.elapsed = 0
                send(self.peers, "alive", self.term)
        elif self.elapsed >= self.deadline:
            self.status, self.term, self.voted_for, self.supporters = "candidate", self.term + 1, self.id, {self.id}
            self.rewind()
            send(self.peers, "elect_me", self.term)

    def catch_up(self, term):
        if term > self.term:
            self.status, self.term, self.voted_for = "follower", term, None
            self.rewind()

    def on_elect_me(self, sender, term):
        self.catch_up(term)
        if term < self.term:
            send(sender, "outdated", self.term)
        elif self.voted_for in (None, sender):
            self.voted_for = sender
            self.rewind()
            send(sender, "yes", term)
        else:
            send(sender, "no", term)

    def on_yes(self, sender, term):
        if term == self.term and self.status == "candidate":
            self.supporters.add(sender)
            if 2 * len(self.supporters) > len(self.peers) + 1:
                self.status, self.elapsed = "leader", HEARTBEAT_MS

    def on_alive(self, sender, term):
        self.catch_up(term)
        if term < self.term:
            send(sender, "outdated", self.term)
        else:
            self.status = "follower"
            self.rewind()
            send(sender, "noted", term)

    def on_outdated(self, sender, term):
        self.catch_up(term)

    def on_no(self, sender, term):
        pass

    def on_noted(self, sender, term):
        pass
