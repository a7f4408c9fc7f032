"""A node writes to disk only when it needs an ID: it starts a new epoch for its first one, and again after every 64. IDs are tuples."""

class Node:
    durable = ["epoch"]

    def __init__(self):
        self.epoch = 0
        self.left = 0

    def do_generate(self):
        if not self.left:
            self.epoch, self.left = self.epoch + 1, 64
        self.left -= 1
        done((self.epoch, self.left, self.id))
