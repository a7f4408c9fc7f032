"""Primary-backup with a pipelined log: each entry has its own timer, and the backup buffers gaps. Clients back off, and IDs are strings."""

class Server:
    count = 2

    def __init__(self):
        self.promoted = False
        self.entries = {}  # index: (client, request ID, text or None)
        self.applied = 0
        self.data, self.results = "", {}

    def apply(self):
        client, request, text = self.entries.pop(self.applied)
        self.applied += 1
        if request not in self.results:
            if text is not None:
                self.data += text
            self.results[request] = self.data
        if self.id == "n1" or self.promoted:
            send(client, "result", request, self.results[request])

    def do_promote(self):
        self.promoted = True
        while self.id == "n1" and self.entries:
            self.apply()
        self.entries = {}
        done(True)

    def on_call(self, sender, request, text):
        if self.id == "n2" and not self.promoted:
            return
        index = self.applied + len(self.entries)
        self.entries[index] = (sender, request, text)
        if self.promoted:
            self.apply()
        else:
            self.timer_replicate(index)

    def timer_replicate(self, index):
        if index in self.entries:
            send("n2", "entry", index, self.entries[index])
            set_timer("replicate", 100, index)

    def on_entry(self, sender, index, entry):
        if self.promoted:
            return
        if index >= self.applied:
            self.entries[index] = entry
        while self.applied in self.entries:
            self.apply()
        send(sender, "applied", self.applied)

    def on_applied(self, sender, count):
        while self.applied < count:
            self.apply()

class Client:
    def __init__(self):
        self.calls, self.request, self.target = 0, None, 0

    def do_append(self, text):
        self.calls += 1
        self.request = f"{self.id}/{self.calls}"
        self.attempt(self.request, text, 100)

    def do_read(self):
        self.do_append(None)

    def attempt(self, request, text, timeout):
        send(nodes(Server)[self.target], "call", request, text)
        set_timer("timeout", timeout, request, text, timeout)

    def timer_timeout(self, request, text, timeout):
        if request == self.request:
            self.target = 1 - self.target
            self.attempt(request, text, min(timeout + 50, 1000))

    def on_result(self, sender, request, result):
        if request == self.request:
            self.request = None
            done(result)
