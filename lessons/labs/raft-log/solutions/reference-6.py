"""Raft with two timers that are never canceled, so a leader keeps its election timer. A candidate repeats its request to those who haven't
answered, every request gets a reply, and after a rejection the leader sends its whole log."""

class Server:
    durable = ["term", "voted_for", "log"]

    def __init__(self):
        self.status, self.term, self.voted_for = "follower", 0, None
        self.log, self.commit_index = [], 0
        self.answers, self.prefix, self.matched = {}, {}, {}

    def start(self):
        self.restart_timeout()
        set_timer("pulse", 50)

    def restart_timeout(self):
        set_timer("timeout", (150, 300))

    def position(self, length):
        return (self.log[length - 1][0] if length else 0, length)

    def is_current(self, term):
        if term > self.term:
            self.status, self.term, self.voted_for = "follower", term, None
        return term == self.term

    def timer_timeout(self):
        self.restart_timeout()
        if self.status != "leader":
            self.status, self.term, self.voted_for, self.answers = "candidate", self.term + 1, self.id, {self.id: True}
            self.send_requests()

    def timer_pulse(self):
        set_timer("pulse", 50)
        self.send_requests()

    def send_requests(self):
        for peer in self.peers:
            if self.status == "leader":
                prefix = self.prefix[peer]
                send(peer, "append", self.term, self.position(prefix), self.log[prefix:], self.commit_index)
            elif self.status == "candidate" and peer not in self.answers:
                send(peer, "request_vote", self.term, self.position(len(self.log)))

    def on_request_vote(self, sender, term, end):
        granted = self.is_current(term) and self.voted_for in (None, sender) and end >= self.position(len(self.log))
        if granted:
            self.voted_for = sender
            self.restart_timeout()
        send(sender, "answer", self.term, granted)

    def on_answer(self, sender, term, granted):
        if self.is_current(term) and self.status == "candidate":
            self.answers[sender] = granted or self.answers.get(sender, False)
            if 2 * sum(self.answers.values()) > len(self.peers) + 1:
                self.status = "leader"
                self.prefix, self.matched = dict.fromkeys(self.peers, len(self.log)), dict.fromkeys(self.peers, 0)
                self.send_requests()

    def do_propose(self, value):
        if self.status != "leader":
            return refuse("not the leader")
        self.log.append((self.term, value))
        self.send_requests()
        done()

    def on_append(self, sender, term, after, entries, commit_index):
        if not self.is_current(term):
            return send(sender, "rejected", self.term)
        self.status = "follower"
        self.restart_timeout()
        prefix = after[1]
        if prefix > len(self.log) or self.position(prefix) != after:
            return send(sender, "rejected", term)
        matched = prefix + len(entries)
        if self.log[prefix:matched] != entries:
            self.log = self.log[:prefix] + entries
        self.commit_index = max(self.commit_index, min(commit_index, matched))
        send(sender, "accepted", term, matched)

    def on_rejected(self, sender, term):
        if self.is_current(term) and self.status == "leader":
            self.prefix[sender] = self.matched[sender]

    def on_accepted(self, sender, term, matched):
        if self.is_current(term) and self.status == "leader" and matched > self.matched[sender]:
            self.prefix[sender] = self.matched[sender] = matched
            copies = 1 + sum(length >= matched for length in self.matched.values())
            if 2 * copies > len(self.peers) + 1 and self.log[matched - 1][0] == term:
                self.commit_index = max(self.commit_index, matched)
