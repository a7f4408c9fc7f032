scenario: |
  # Title: The health check detects a hung service
  # i1's agent stays alive, so only the check's timeout reveals the hang. The next check after the repair passes.
  cluster consul server=3 instance=5 caller=1 status=passing interval=5s timeout=2s raft-multiplier=1 latency=10ms seed=1
  load c1 call every=2s
  run 11s
  chapter "Hang a service"
  command i1 health hangs
  run until=health i1 critical limit=10s
  run 900ms
  expect not listed c1 i1
  chapter "Repair everything"
  command i1 health 200
  run until=listed c1 i1 limit=10s
program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 58ms
branches:
  - name: main
    cluster: cluster consul server=3 instance=5 caller=1 status=passing interval=5s timeout=2s raft-multiplier=1 latency=10ms seed=1
    lines:
      - line: load c1 call every=2s
      - line: run 11s
      - line: chapter "Hang a service"
      - line: command i1 health hangs
        compared:
          - kind: result
            simulator: told
            real: [told, told, told, told, told]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [1ms, 4ms, 2ms, 1ms, 0s]
            verdict: agrees
      - line: run until=health i1 critical limit=10s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 3.99s
            real: [4.32s, 6.62s, 6.23s, 2.7s, 5.68s]
            verdict: agrees
      - line: run 900ms
      - line: expect not listed c1 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: chapter "Repair everything"
      - line: command i1 health 200
        compared:
          - kind: result
            simulator: told
            real: [told, told, told, told, told]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [19ms, 1ms, 1ms, 4ms, 1ms]
            verdict: agrees
      - line: run until=listed c1 i1 limit=10s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 4.12s
            real: [4.03s, 3.93s, 4.12s, 3.87s, 4.15s]
            verdict: agrees
