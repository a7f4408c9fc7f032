"""Chandy-Lamport snapshots: banks record a consistent total while money is in flight. Channels must be FIFO and reliable."""
BUG_IGNORES_CHANNELS = False
OPENING = 100

class Bank:
    def __init__(self):
        self.balance = OPENING
        self.recorded = None    # its part of the snapshot
        self.recording = set()  # the peers whose marker has yet to arrive

    def do_transfer(self, to="n1", amount=10):
        self.balance -= amount
        send(to, "money", amount)
        done()

    def on_money(self, sender, amount):
        self.balance += amount
        if sender in self.recording and not BUG_IGNORES_CHANNELS:
            self.recorded += amount  # it was in flight when the snapshot was taken

    def do_snapshot(self):
        self.record()
        done()

    def record(self):
        if self.recorded is None:
            self.recorded, self.recording = self.balance, set(self.peers)
            send(self.peers, "marker")

    def on_marker(self, sender):
        self.record()
        self.recording.discard(sender)

def goal_complete():
    return all(b.recorded is not None and not b.recording for b in nodes(Bank))

def always_the_snapshot_has_all_the_money():
    if goal_complete():
        total = sum(b.recorded for b in nodes(Bank))
        assert total == OPENING * len(nodes(Bank)), f"the snapshot has {total}"

class Check:
    assume = ["fifo", "reliable", "no-crash"]
    commands = ["n1 snapshot", "n2 transfer to=n1 amount=10", "n3 transfer to=n2 amount=5"]
====
cluster script seed=1
command n2 transfer to=n1 amount=10
command n1 snapshot
command n3 transfer to=n2 amount=5
run 1s
expect complete
