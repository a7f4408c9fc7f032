"""Single-decree Paxos: proposers compete, and a majority of acceptors chooses one value."""
BUG_IGNORES_ACCEPTED = False

class Acceptor:
    durable = ["promised", "accepted"]

    def __init__(self):
        self.promised = (0, "")
        self.accepted = None  # (ballot, value)

    def on_prepare(self, sender, ballot):
        if ballot > self.promised:
            self.promised = ballot
            send(sender, "promise", ballot, self.accepted)

    def on_accept(self, sender, ballot, value):
        if ballot >= self.promised:
            self.promised, self.accepted = ballot, (ballot, value)
            send(sender, "accepted", ballot)

class ProposerClient:
    count = 2

    def __init__(self):
        self.status, self.ballot, self.value = "idle", (0, self.id), None
        self.replies = {}  # acceptor: what it had accepted

    def do_propose(self, value="a"):
        self.value = value
        self.timer_new_ballot()

    def timer_new_ballot(self):
        self.status, self.ballot, self.replies = "preparing", (self.ballot[0] + 1, self.id), {}
        send(nodes(Acceptor), "prepare", self.ballot)
        set_timer("new_ballot", (100, 300))  # jitter keeps two proposers from blocking each other forever

    def on_promise(self, sender, ballot, accepted):
        if self.status != "preparing" or ballot != self.ballot:
            return
        self.replies[sender] = accepted
        if 2 * len(self.replies) > len(nodes(Acceptor)):
            earlier = [a for a in self.replies.values() if a]
            if earlier and not BUG_IGNORES_ACCEPTED:
                self.value = max(earlier)[1]  # it may be chosen already
            self.status, self.replies = "proposing", {}
            send(nodes(Acceptor), "accept", ballot, self.value)

    def on_accepted(self, sender, ballot):
        if self.status != "proposing" or ballot != self.ballot:
            return
        self.replies[sender] = None
        if 2 * len(self.replies) > len(nodes(Acceptor)):
            self.status, self.replies = "decided", {}
            cancel_timer("new_ballot")
            agree("value", self.value)
            done(self.value)

class Check:
    commands = ["c1 propose value=a", "c2 propose value=b"]
    faults = ["timeout=0"]
====
cluster script loss=10% seed=1
command c1 propose value=a
command c2 propose value=b
run 3s
expect acknowledged = 2
