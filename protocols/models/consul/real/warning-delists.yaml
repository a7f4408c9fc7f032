scenario: |
  # Title: A check in the warning state takes an instance out of the list
  # HTTP status 429 is a warning, not critical. A query for passing instances leaves the instance out all the same.
  cluster consul server=1 instance=1 caller=1 interval=2s raft-multiplier=1 seed=1
  run 2m
  command i1 health 429
  run until=missed limit=3s
  run 900ms
  expect health i1 warning
  expect not listed c1 i1
program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 58ms
branches:
  - name: main
    cluster: cluster consul server=1 instance=1 caller=1 interval=2s raft-multiplier=1 seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: command i1 health 429
        compared:
          - kind: result
            simulator: told
            real: [told, told, told, told, told]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [2ms, 5ms, 0s, 1ms, 0s]
            verdict: agrees
      - line: run until=missed limit=3s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 1.2s
            real: [1.95s, 2.04s, 1.6s, 1.92s, 850ms]
            verdict: agrees
      - line: run 900ms
      - line: expect health i1 warning
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect not listed c1 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
