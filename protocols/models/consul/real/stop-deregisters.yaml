scenario: |
  # Title: A graceful stop removes the instance without waiting for a health check
  # The instance deregisters through its agent, which updates the catalog immediately.
  cluster consul server=1 instance=1 caller=1 status=passing raft-multiplier=1 seed=1
  run 2m
  command i1 stop
  run 2s
  expect health i1 unknown
  expect not listed c1 i1
program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 54ms
branches:
  - name: main
    cluster: cluster consul server=1 instance=1 caller=1 status=passing raft-multiplier=1 seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: command i1 stop
        compared:
          - kind: result
            simulator: stopped
            real: [stopped, stopped, stopped, stopped, stopped]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [124ms, 45ms, 48ms, 52ms, 101ms]
            verdict: agrees
      - line: run 2s
        compared:
          - kind: time
            subject: health i1 unknown becomes yes
            simulator: 14ms
            real: [234ms, 117ms, 128ms, 126ms, 123ms]
            verdict: agrees
          - kind: time
            subject: listed c1 i1 becomes no
            simulator: 23ms
            real: [234ms, 117ms, 128ms, 126ms, 123ms]
            verdict: agrees
      - line: expect health i1 unknown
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
