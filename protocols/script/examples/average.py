"""Push-sum gossip: each round, a node gives half of its sum and weight to a random peer. Every estimate approaches the average."""
ROUND = 50

class Sensor:
    def __init__(self):
        self.reading, self.sum, self.weight = 0, 0.0, 1.0

    def start(self):
        set_timer("round", ROUND)

    def do_measure(self, reading=10):
        self.sum += reading - self.reading
        self.reading = reading
        done()

    def timer_round(self):
        self.sum, self.weight = self.sum / 2, self.weight / 2
        send(choose(self.peers), "share", self.sum, self.weight)  # try loss=20%: a lost share is gone for good
        set_timer("round", ROUND)

    def on_share(self, sender, amount, weight):
        self.sum += amount
        self.weight += weight

def always_no_weight_is_created():
    assert sum(s.weight for s in nodes(Sensor)) <= len(nodes(Sensor)) + 1e-9

def goal_converged():
    average = sum(s.reading for s in nodes(Sensor)) / len(nodes(Sensor))
    return all(abs(s.sum / s.weight - average) < 0.01 for s in nodes(Sensor))

class Check:
    assume = ["no-crash"]
    commands = ["n1 measure reading=30"]
    faults = ["timeout=3"]
====
cluster script nodes=5 seed=1
command n1 measure reading=30
command n4 measure reading=70
run 2s
expect converged
