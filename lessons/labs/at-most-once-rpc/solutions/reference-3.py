"""The server logs each call and derives the results from its log. The client's timer carries the request, so it keeps only a number."""

class Server:
    count = 1
    durable = ["entries"]

    def __init__(self):
        self.entries = []  # (client, call, amount)
        self.results = {}
        self.total = 0

    def start(self):
        for entry in self.entries:
            self.apply(*entry)

    def apply(self, client, call, amount):
        self.total += amount
        self.results[client] = (call, self.total)

    def on_call(self, sender, call, amount):
        latest = self.results[sender][0] if sender in self.results else -1
        if call == latest + 1:
            self.entries.append((sender, call, amount))
            self.apply(sender, call, amount)
        if call >= latest:
            send(sender, "result", call, self.results[sender][1])

class Client:
    def __init__(self):
        self.call = 0

    def do_add(self, n):
        self.timer_attempt(self.call, n)

    def timer_attempt(self, call, amount):
        if call == self.call:
            send("n1", "call", call, amount)
            set_timer("attempt", 1000, call, amount)

    def on_result(self, sender, call, total):
        if call == self.call:
            self.call += 1
            done(total)
