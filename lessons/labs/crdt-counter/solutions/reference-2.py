"""Each replica sends only its own subtotal, with a version number, until its peers acknowledge that version."""

class Replica:
    durable = ["value", "parts"]

    def __init__(self):
        self.value = 0
        self.parts = {replica: (0, 0) for replica in nodes(Replica)}  # (version, subtotal)
        self.acked = {peer: 0 for peer in self.peers}

    def start(self):
        set_timer("sync", (100, 150))

    def do_add(self, n):
        version, subtotal = self.parts[self.id]
        self.merge(self.id, version + 1, subtotal + n)
        done()

    def timer_sync(self):
        version, subtotal = self.parts[self.id]
        send([peer for peer in self.peers if self.acked[peer] < version], "part", version, subtotal)
        self.start()

    def on_part(self, sender, version, subtotal):
        self.merge(sender, version, subtotal)
        send(sender, "ack", version)

    def on_ack(self, sender, version):
        self.acked[sender] = max(self.acked[sender], version)

    def merge(self, replica, version, subtotal):
        if version > self.parts[replica][0]:
            self.value += subtotal - self.parts[replica][1]
            self.parts[replica] = (version, subtotal)
