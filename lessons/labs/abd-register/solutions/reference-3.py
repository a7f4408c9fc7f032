"""ABD with one kind of request, a timer for each server, and backoff. A timestamp is one integer, and a server keeps every version."""

class Server:
    durable = ["versions"]

    def __init__(self):
        self.versions = {0: None}  # timestamp: value

    def on_exchange(self, sender, tag, offered):
        self.versions.update(offered)
        newest = max(self.versions)
        send(sender, "newest", tag, newest, self.versions[newest])

class Client:
    def __init__(self):
        self.round = 0
        self.command = None  # ("read",) or ("write", value)
        self.offered, self.heard = {}, {}

    def do_write(self, value):
        self.command = ("write", value)
        self.begin({})

    def do_read(self):
        self.command = ("read",)
        self.begin({})

    def begin(self, offered):
        self.round, self.offered, self.heard = self.round + 1, offered, {}
        for server in nodes(Server):
            self.timer_ask(server, self.round, 100)

    def timer_ask(self, server, tag, delay):
        if tag == self.round and server not in self.heard:
            send(server, "exchange", tag, self.offered)
            set_timer("ask", delay, server, tag, min(2 * delay, 800))

    def on_newest(self, sender, tag, timestamp, value):
        if tag != self.round:
            return
        self.heard[sender] = (timestamp, value)
        if len(self.heard) < len(nodes(Server)) // 2 + 1:
            return
        timestamp, value = max(self.heard.values(), key=lambda pair: pair[0])
        if self.offered:
            self.round += 1
            done("ok" if self.command[0] == "write" else list(self.offered.values())[0])
        elif self.command[0] == "write":
            self.begin({(timestamp // 10 + 1) * 10 + int(self.id[1:]): self.command[1]})
        else:
            self.begin({timestamp: value})
