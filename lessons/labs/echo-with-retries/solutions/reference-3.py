"""One timer ticks for the whole run. The client resends a call that has waited for a full tick, and remembers the completed texts."""

class Server:
    count = 1

    def on_request(self, sender, text):
        send(sender, "reply", text=text)

class Client:
    def __init__(self):
        self.ticks = {}  # text: how often the timer has fired during its call
        self.completed = set()

    def start(self):
        set_timer("tick", 250)

    def do_echo(self, text):
        self.ticks[text] = 0
        send(nodes(Server), "request", text)

    def timer_tick(self):
        for text in self.ticks:
            self.ticks[text] += 1
            if self.ticks[text] > 1:
                send(nodes(Server), "request", text)
        self.start()

    def on_reply(self, sender, text):
        if text not in self.completed:
            self.completed.add(text)
            del self.ticks[text]
            done(text)
