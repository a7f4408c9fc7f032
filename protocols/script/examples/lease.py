"""A lock with a lease. A holder may pause for longer than its lease, so the store rejects old fencing tokens."""
BUG_NO_FENCING = False
LEASE = 200

class Lock:
    count = 1
    durable = ["token"]

    def __init__(self):
        self.token = 0
        self.queue = []  # the holder comes first

    def on_acquire(self, sender):
        self.queue.append(sender)
        if len(self.queue) == 1:
            self.grant()

    def grant(self):
        self.token += 1
        send(self.queue[0], "granted", self.token)
        set_timer("expire", LEASE)

    def timer_expire(self):
        self.queue.pop(0)
        if self.queue:
            self.grant()

class Store:
    count = 1
    durable = ["log"]

    def __init__(self):
        self.log = []  # (token, value)

    def on_save(self, sender, token, value):
        ok = BUG_NO_FENCING or not self.log or token >= self.log[-1][0]
        if ok:
            self.log.append((token, value))
        send(sender, "saved", ok)

class Client:
    count = 2

    def __init__(self):
        self.value = None

    def do_save(self, value="a"):
        self.value = value
        send(nodes(Lock), "acquire")

    def on_granted(self, sender, token):
        send(nodes(Store), "save", token, self.value)

    def on_saved(self, sender, ok):
        if ok:
            done()
        else:
            refuse("the lease has expired")

def always_no_write_by_a_former_holder():
    for store in nodes(Store):
        tokens = [token for token, _ in store.log]
        assert tokens == sorted(tokens), f"the store accepted the tokens {tokens}"

def goal_granted():
    return any(lock.token > 0 for lock in nodes(Lock))

class Check:
    assume = ["reliable"]
    commands = ["c1 save value=a", "c2 save value=b"]
    faults = ["crash=1", "timeout=2"]
====
cluster script seed=1
command c1 save value=a
run until=granted
pause c1
command c2 save value=b
run 500ms
resume c1
run 500ms
expect acknowledged = 1
