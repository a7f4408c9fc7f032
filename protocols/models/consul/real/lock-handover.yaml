scenario: |
  # Title: A lock passes on only after gossip detects the failure and the lock-delay expires
  # i1 crashes while it holds the lock. i2 retries every 5 s, and succeeds once the 15 s lock-delay is over.
  cluster consul server=1 instance=2 caller=1 interval=2s raft-multiplier=1 seed=1
  run 2m
  command i1 lock leader
  run until=acknowledged i1 limit=5s
  crash i1
  command i2 lock leader
  run until=acknowledged i2 limit=35s
  expect holders leader = 1
program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 82ms
branches:
  - name: main
    cluster: cluster consul server=1 instance=2 caller=1 interval=2s raft-multiplier=1 seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: command i1 lock leader
        compared:
          - kind: result
            simulator: locked
            real: [locked, locked, locked, locked, locked]
            verdict: agrees
          - kind: latency
            simulator: 67ms
            real: [100ms, 146ms, 235ms, 187ms, 116ms]
            verdict: agrees
      - line: run until=acknowledged i1 limit=5s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 67ms
            real: [110ms, 165ms, 241ms, 203ms, 142ms]
            verdict: agrees
      - line: crash i1
      - line: command i2 lock leader
        compared:
          - kind: result
            simulator: locked
            real: [locked, locked, locked, locked, locked]
            verdict: agrees
          - kind: latency
            simulator: 20.4s
            real: [20.4s, 22.4s, 21.3s, 23.5s, 20.8s]
            verdict: agrees
      - line: run until=acknowledged i2 limit=35s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 20.4s
            real: [20.4s, 22.4s, 21.3s, 23.5s, 20.9s]
            verdict: agrees
      - line: expect holders leader = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
