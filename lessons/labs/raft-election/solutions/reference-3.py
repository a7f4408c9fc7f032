"""Raft's leader election with one kind of message, which reports its sender's state. A leader has a heartbeat timer for each follower,
and a server keeps the votes of all terms on disk."""

class Server:
    durable = ["term", "voted_for", "voters"]

    def __init__(self):
        self.status, self.term, self.voted_for = "follower", 0, None
        self.voters = {}  # term: the other servers that voted for this one

    def start(self):
        set_timer("silence", (150, 300))

    def report(self, to):
        send(to, "state", {"term": self.term, "status": self.status, "vote": self.voted_for})

    def timer_silence(self):
        if self.status != "leader":
            self.term += 1
            self.status, self.voted_for = "candidate", self.id
            self.report(self.peers)
            self.start()

    def timer_beat(self, peer):
        if self.status == "leader":
            self.report(peer)
            set_timer("beat", 50, peer)

    def on_state(self, sender, other):
        if other["term"] < self.term:
            self.report(sender)
            return
        if other["term"] > self.term:
            if self.status == "leader":
                self.start()
            self.status, self.term, self.voted_for = "follower", other["term"], None
        if other["status"] == "leader":
            self.status = "follower"
            self.start()
        elif other["status"] == "candidate" and self.voted_for is None:
            self.voted_for = sender
            self.report(sender)
            self.start()
        elif other["vote"] == self.id and self.status == "candidate":
            self.count_vote(sender)

    def count_vote(self, sender):
        voters = self.voters.setdefault(self.term, [])
        if sender not in voters:
            voters.append(sender)
        if len(voters) >= len(self.peers) // 2:
            self.status = "leader"
            for peer in self.peers:
                self.timer_beat(peer)
