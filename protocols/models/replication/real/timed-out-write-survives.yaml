scenario: |
  # Title: A write that timed out can still take effect
  # Both followers are down, so a semi-synchronous write without fallback times out. It becomes visible once a follower has restarted and received it.
  cluster replication mode=semi-sync fallback=0ms timeout=2500ms latency=5ms seed=1
  run 100ms
  crash n2
  crash n3
  command c1 put key=x value=new
  run 3s
  command c2 get key=x at=n1
  run 100ms
  expect saw c2 x ""
  restart n2
  run 1s
  command c2 get key=x at=n1
  run 100ms
  expect saw c2 x new
  expect acknowledged c1 = 0
program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 98ms
branches:
  - name: main
    cluster: cluster replication mode=semi-sync fallback=0ms timeout=2500ms latency=5ms seed=1
    lines:
      - line: run 100ms
      - line: crash n2
      - line: crash n3
      - line: command c1 put key=x value=new
        compared:
          - kind: result
            simulator: timed-out
            real: [timed-out, timed-out, timed-out, timed-out, timed-out]
            verdict: agrees
          - kind: latency
            simulator: 2.5s
            real: [2.5s, 2.5s, 2.5s, 2.5s, 2.5s]
            verdict: agrees
      - line: run 3s
      - line: command c2 get key=x at=n1
        compared:
          - kind: result
            simulator: value
            real: [value, value, value, value, value]
            verdict: agrees
          - kind: latency
            simulator: 10ms
            real: [11ms, 12ms, 11ms, 17ms, 13ms]
            verdict: agrees
      - line: run 100ms
      - line: expect saw c2 x ""
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: restart n2
      - line: run 1s
      - line: command c2 get key=x at=n1
        compared:
          - kind: result
            simulator: value value=new
            real: [value value=new, value value=new, value value=new, value value=new, value value=new]
            verdict: agrees
          - kind: latency
            simulator: 10ms
            real: [11ms, 11ms, 19ms, 11ms, 11ms]
            verdict: agrees
      - line: run 100ms
      - line: expect saw c2 x new
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect acknowledged c1 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
