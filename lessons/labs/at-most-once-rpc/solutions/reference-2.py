"""The server keeps every result by request ID. The client backs off exponentially, and lets old timers expire."""

class Server:
    count = 1
    durable = ["total", "results"]

    def __init__(self):
        self.total = 0
        self.results = {}

    def on_request(self, sender, request, amount):
        if request not in self.results:
            self.total += amount
            self.results[request] = self.total
        send(sender, "response", request=request, value=self.results[request])

class Client:
    def __init__(self):
        self.calls = 0
        self.pending = {}

    def do_add(self, n):
        self.calls += 1
        request = f"{self.id}/{self.calls}"
        self.pending[request] = n
        self.timer_resend(request, 250)

    def timer_resend(self, request, wait):
        if request in self.pending:
            send(nodes(Server), "request", request, self.pending[request])
            set_timer("resend", (wait, 2 * wait), request, 2 * wait)

    def on_response(self, sender, request, value):
        if request in self.pending:
            del self.pending[request]
            done(value)
