scenario: |
  # Title: The sandbox: kill a member, then restart it
  cluster swim member=8 latency=10ms seed=1
  run 2s
  chapter "Kill a member"
  crash n1
  run 15s
  expect dead n1 = 7
  chapter "Restart members"
  restart n1
  run 5s
  expect alive n1 = 7
program: memberlist 0.5.4
runs: 5
scale: 1
lag: 45ms
branches:
  - name: main
    cluster: cluster swim member=8 latency=10ms seed=1
    lines:
      - line: run 2s
      - line: chapter "Kill a member"
      - line: crash n1
      - line: run 15s
        compared:
          - kind: time
            subject: dead n1 stops changing
            simulator: 6.06s
            real: [6.05s, 8.06s, 5.89s, 5.81s, 8.24s]
            verdict: agrees
          - kind: time
            subject: alive n1 stops changing
            simulator: 2.11s
            real: [3.89s, 4.17s, 1.86s, 1.81s, 4.22s]
            verdict: agrees
      - line: expect dead n1 = 7
        compared:
          - kind: expectation
            simulator: "7"
            real: ["7", "7", "7", "7", "7"]
            verdict: agrees
      - line: chapter "Restart members"
      - line: restart n1
      - line: run 5s
        compared:
          - kind: time
            subject: alive n1 stops changing
            simulator: 314ms
            real: [374ms, 227ms, 114ms, 231ms, 239ms]
            verdict: agrees
      - line: expect alive n1 = 7
        compared:
          - kind: expectation
            simulator: "7"
            real: ["7", "7", "7", "7", "7"]
            verdict: agrees
