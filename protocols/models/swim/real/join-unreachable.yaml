scenario: |
  # Title: Joining through a member that can't be reached
  # A join across a cut link fails after the 10 s TCP timeout. So does one through a crashed member, and one through a healthy member succeeds.
  cluster swim nodes=4 seed=1
  run 2s
  cut n1 n4 both=true
  command n1 join n4
  run 12s
  crash n3
  command n1 join n3
  run 15s
  expect dead n3 = 3
  command n1 join n2
  run 1s
  expect alive n2 = 2
program: memberlist 0.5.4
runs: 5
scale: 1
lag: 84ms
branches:
  - name: main
    cluster: cluster swim nodes=4 seed=1
    lines:
      - line: run 2s
      - line: cut n1 n4 both=true
      - line: command n1 join n4
        compared:
          - kind: result
            simulator: unreachable
            real: [unreachable, unreachable, unreachable, unreachable, unreachable]
            verdict: agrees
          - kind: latency
            simulator: 10s
            real: [10s, 10s, 10s, 10s, 10.1s]
            verdict: agrees
      - line: run 12s
      - line: crash n3
      - line: command n1 join n3
        compared:
          - kind: result
            simulator: unreachable
            real: [unreachable, unreachable, unreachable, unreachable, unreachable]
            verdict: agrees
          - kind: latency
            simulator: 10s
            real: [49ms, 36ms, 58ms, 45ms, 42ms]
            verdict: differs
            reason: 'The crashed member''s machine refuses the TCP connection at once. The model has no connections, so it waits for the 10 s timeout.'
      - line: run 15s
        compared:
          - kind: time
            subject: dead n3 stops changing
            simulator: 6.52s
            real: [5.96s, 5.57s, 6.72s, 5.71s, 5.68s]
            verdict: agrees
      - line: expect dead n3 = 3
        compared:
          - kind: expectation
            simulator: "3"
            real: ["3", "3", "3", "3", "3"]
            verdict: agrees
      - line: command n1 join n2
        compared:
          - kind: result
            simulator: joined
            real: [joined, joined, joined, joined, joined]
            verdict: agrees
          - kind: latency
            simulator: 17ms
            real: [114ms, 176ms, 189ms, 65ms, 116ms]
            verdict: differs
            reason: 'A real join first opens a TCP connection, which adds a round trip that the model does not have. The rest is processing time.'
      - line: run 1s
      - line: expect alive n2 = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
