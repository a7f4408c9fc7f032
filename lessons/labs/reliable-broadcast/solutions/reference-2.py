"""Gossip: in each round, a node exchanges all of its values with one random peer that may lack some."""

class Node:
    def __init__(self):
        self.delivered = []
        self.known = {peer: set() for peer in self.peers}  # what each peer is known to have

    def start(self):
        set_timer("round", (100, 200))

    def do_broadcast(self, value):
        self.delivered.append(value)
        done()

    def timer_round(self):
        behind = [peer for peer in self.peers if set(self.delivered) - self.known[peer]]
        if behind:
            send(choose(behind), "push", set(self.delivered))
        self.start()

    def on_push(self, sender, values):
        self.on_reply(sender, values)
        send(sender, "reply", set(self.delivered))

    def on_reply(self, sender, values):
        self.known[sender] |= values
        self.delivered += sorted(values - set(self.delivered))
