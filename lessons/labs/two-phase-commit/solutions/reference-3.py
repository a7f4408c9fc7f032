"""Two-phase commit with a log on disk, a timer for each participant, and backoff. A restart aborts an undecided transaction."""

class Coordinator:
    count = 1
    durable = ["records"]

    def __init__(self):
        self.records = []  # "begin", the decision, and the IDs of those who have acknowledged it
        self.decision, self.votes = None, {}

    def start(self):
        if self.records:
            self.decide(self.records[1] if len(self.records) > 1 else "aborted")

    def do_commit(self):
        if self.decision is not None:
            return done(self.decision)
        self.records.append("begin")
        send(nodes(Participant), "ask")
        set_timer("deadline", 1000)

    def on_answer(self, sender, status):
        self.votes[sender] = status
        if self.decision is None and len(self.votes) == len(nodes(Participant)):
            self.decide("aborted" if "aborted" in self.votes.values() else "committed")

    def timer_deadline(self):
        if self.decision is None:
            self.decide("aborted")

    def decide(self, decision):
        self.decision = decision
        if len(self.records) == 1:
            self.records.append(decision)
        done(decision)
        for participant in nodes(Participant):
            self.timer_tell(participant, 100)

    def timer_tell(self, participant, delay):
        if participant not in self.records:
            send(participant, "outcome", self.decision)
            set_timer("tell", delay, participant, min(2 * delay, 2000))

    def on_finished(self, sender):
        if sender not in self.records:
            self.records.append(sender)

class Participant:
    durable = ["status"]

    def __init__(self):
        self.status = "working"

    def leave_working(self, status):
        if self.status == "working":
            self.status = status
        return self.status

    def do_abort(self):
        done(self.leave_working("aborted"))

    def on_ask(self, sender):
        send(sender, "answer", self.leave_working("prepared"))

    def on_outcome(self, sender, outcome):
        self.status = outcome
        send(sender, "finished")
