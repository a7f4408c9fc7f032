scenario: |
  # Title: gobreaker opens when the dependency crashes
  # Six refused connections open the circuit. The shard restarts at once, but calls are short-circuited until the sleep window ends.
  cluster hystrix rules=gobreaker takes=20ms latency=1ms seed=1
  load c1 get every=200ms
  run 2100ms
  chapter "Kill the dependency"
  crash s1
  run until=tripped limit=5s
  chapter "Repair everything"
  restart s1
  run 8s
  expect not tripped
  expect probes = 1
  expect short-circuited >= 20
program: gobreaker 2.4.0
runs: 5
scale: 1
lag: 70ms
branches:
  - name: main
    cluster: cluster hystrix rules=gobreaker takes=20ms latency=1ms seed=1
    lines:
      - line: load c1 get every=200ms
      - line: run 2100ms
      - line: chapter "Kill the dependency"
      - line: crash s1
      - line: run until=tripped limit=5s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 1.1s
            real: [1.13s, 1.12s, 1.13s, 1.14s, 1.15s]
            verdict: agrees
      - line: chapter "Repair everything"
      - line: restart s1
      - line: run 8s
        compared:
          - kind: time
            subject: tripped becomes no
            simulator: 5.22s
            real: [5.25s, 5.15s, 5.31s, 5.3s, 5.35s]
            verdict: agrees
          - kind: time
            subject: probes stops changing
            simulator: 5.2s
            real: [5.25s, 5.04s, 5.2s, 5.3s, 5.23s]
            verdict: agrees
          - kind: time
            subject: short-circuited stops changing
            simulator: 5s
            real: [5.05s, 4.83s, 5.09s, 4.99s, 5.01s]
            verdict: agrees
      - line: expect not tripped
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect probes = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect short-circuited >= 20
        compared:
          - kind: expectation
            simulator: "25"
            real: ["25", "24", "25", "25", "25"]
            verdict: agrees
