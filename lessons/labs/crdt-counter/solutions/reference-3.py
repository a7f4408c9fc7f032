"""Each replica keeps a log of every replica's adds, and asks its peers for the entries that it lacks. Only its own log is durable."""

class Replica:
    durable = ["own"]

    def __init__(self):
        self.value = 0
        self.own = []
        self.logs = {peer: [] for peer in self.peers}

    def start(self):
        self.value = sum(self.own)
        self.timer_pull()

    def do_add(self, n):
        self.own.append(n)
        self.value += n
        done()

    def timer_pull(self):
        for peer in self.peers:
            send(peer, "pull", len(self.logs[peer]))
        set_timer("pull", 1000)

    def on_pull(self, sender, have):
        if have < len(self.own):
            send(sender, "entries", have, self.own[have:])

    def on_entries(self, sender, first, entries):
        log = self.logs[sender]
        if first <= len(log):
            news = entries[len(log) - first:]
            log.extend(news)
            self.value += sum(news)
