"""Two-phase commit with cooperative termination: a prepared participant asks every node, and a working one that is asked aborts."""

FINAL = ("committed", "aborted")

class Coordinator:
    count = 1
    durable = ["decision", "waiting"]

    def __init__(self):
        self.decision = None
        self.waiting = None  # for whose vote; None before the first commit()

    def start(self):
        if self.waiting and not self.decision:
            set_timer("expire", 500)
            send(self.waiting, "prepare")

    def do_commit(self):
        if self.waiting is None:
            self.waiting = nodes(Participant)
            self.start()
        elif self.decision:
            done(self.decision)

    def on_status(self, sender, status):
        if self.decision:
            return
        self.waiting = [p for p in self.waiting if p != sender]
        if status == "aborted":
            self.decide("aborted")
        elif not self.waiting:
            self.decide("committed")

    def timer_expire(self):
        self.decide("aborted")

    def decide(self, decision):
        self.decision = decision
        cancel_timer("expire")
        send(nodes(Participant), "learn", decision)
        done(decision)

    def on_ask(self, sender):
        if self.decision:
            send(sender, "learn", self.decision)

class Participant:
    durable = ["status"]

    def __init__(self):
        self.status = "working"

    def start(self):
        self.timer_ask()

    def do_abort(self):
        if self.status == "working":
            self.status = "aborted"
        done(self.status)

    def on_prepare(self, sender):
        if self.status == "working":
            self.status = "prepared"
            set_timer("ask", 300)
        send(sender, "status", self.status)

    def timer_ask(self):
        if self.status == "prepared":
            send(["n1"] + self.peers, "ask")
            set_timer("ask", 300)

    def on_ask(self, sender):
        if self.status == "working":
            self.status = "aborted"
        if self.status in FINAL:
            send(sender, "learn", self.status)

    def on_learn(self, sender, decision):
        self.status = decision
