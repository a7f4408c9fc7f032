scenario: |
  # Title: An HTTP check waits 10 s for a response
  # The agent checks every second, so the default timeout decides when the hung instance turns critical.
  cluster consul server=1 instance=1 caller=1 interval=1s raft-multiplier=1 seed=1
  run 2m
  command i1 health hangs
  run until=health i1 critical limit=15s
  run 900ms
  expect not listed c1 i1
program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 27ms
branches:
  - name: main
    cluster: cluster consul server=1 instance=1 caller=1 interval=1s raft-multiplier=1 seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: command i1 health hangs
        compared:
          - kind: result
            simulator: told
            real: [told, told, told, told, told]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [0s, 0s, 0s, 0s, 2ms]
            verdict: agrees
      - line: run until=health i1 critical limit=15s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 10.6s
            real: [10.4s, 10.3s, 10.3s, 10.3s, 10.1s]
            verdict: agrees
      - line: run 900ms
      - line: expect not listed c1 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
