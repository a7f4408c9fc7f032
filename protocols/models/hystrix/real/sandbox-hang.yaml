scenario: |
  # Title: gobreaker opens when the dependency hangs
  # Six timeouts in a row open the circuit. The first probe also times out, and the second finds the shard running again.
  cluster hystrix rules=gobreaker takes=20ms latency=1ms seed=1
  load c1 get every=200ms
  run 2100ms
  chapter "Hang the dependency"
  pause s1 for=10s
  run until=tripped limit=5s
  run 14s
  expect not tripped
  expect probes = 2
program: gobreaker 2.4.0
runs: 5
scale: 1
lag: 156ms
branches:
  - name: main
    cluster: cluster hystrix rules=gobreaker takes=20ms latency=1ms seed=1
    lines:
      - line: load c1 get every=200ms
      - line: run 2100ms
      - line: chapter "Hang the dependency"
      - line: pause s1 for=10s
      - line: run until=tripped limit=5s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 2.1s
            real: [2.24s, 2.24s, 2.24s, 2.13s, 2.18s]
            verdict: agrees
      - line: run 14s
        compared:
          - kind: time
            subject: tripped becomes no
            simulator: 11.4s
            real: [11.4s, 11.4s, 11.5s, 11.2s, 11.5s]
            verdict: agrees
          - kind: time
            subject: probes stops changing
            simulator: 11.4s
            real: [11.3s, 11.3s, 11.3s, 11.2s, 11.4s]
            verdict: agrees
      - line: expect not tripped
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect probes = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
