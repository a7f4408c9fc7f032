"""The client numbers its calls, backs off exponentially, and lets old timers expire."""

class Server:
    count = 1

    def on_ping(self, sender, call, text):
        send(sender, "pong", call, text)

class Client:
    def __init__(self):
        self.call = 0

    def do_echo(self, text):
        self.timer_attempt(self.call, text, 500)

    def timer_attempt(self, call, text, wait):
        if call == self.call:
            send("n1", "ping", call, text)
            set_timer("attempt", wait, call, text, 2 * wait)

    def on_pong(self, sender, call, text):
        if call == self.call:
            self.call += 1
            done(text)
