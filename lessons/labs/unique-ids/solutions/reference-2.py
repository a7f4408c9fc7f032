"""Each node reserves blocks of numbers on disk. The nodes interleave their numbers to make integer IDs."""

BLOCK = 10

class Node:
    durable = ["limit"]

    def __init__(self):
        self.limit = 0
        self.next = 0

    def start(self):
        self.next = self.limit

    def do_generate(self):
        if self.next == self.limit:
            self.limit += BLOCK
        members = nodes(Node)
        done(self.next * len(members) + members.index(self.id))
        self.next += 1
