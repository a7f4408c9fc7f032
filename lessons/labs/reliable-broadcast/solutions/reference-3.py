"""Each copy has its own timer, which backs off to at most 4 s. A value is identified by its origin and a sequence number."""

class Node:
    def __init__(self):
        self.delivered = []
        self.sent = 0
        self.holders = {}  # (origin, number): the nodes that are known to have it

    def do_broadcast(self, value):
        self.sent += 1
        self.accept((self.id, self.sent), value, self.id)
        done()

    def accept(self, key, value, source):
        self.delivered.append(value)
        self.holders[key] = {source, key[0]}
        for peer in self.peers:
            self.timer_resend(peer, key, value, 50)

    def timer_resend(self, peer, key, value, wait):
        if peer not in self.holders[key]:
            send(peer, "copy", key, value)
            set_timer("resend", wait, peer, key, value, min(2 * wait, 4000))

    def on_copy(self, sender, key, value):
        if key not in self.holders:
            self.accept(key, value, sender)
        self.holders[key].add(sender)
        send(sender, "got", key)

    def on_got(self, sender, key):
        self.holders[key].add(sender)
