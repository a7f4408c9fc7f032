scenario: |
  # Title: The sandbox: a primary with a synchronous standby loses its disk
  # A standby has every acknowledged write, so promoting it loses nothing.
  cluster replication server=3 client=1 mode=semi-sync fallback=0ms latency=20ms seed=1
  load c1 put key=k% value=v% think=800ms
  run 3s
  chapter "Lose a disk"
  lose n1
  run 1s
  command n2 promote
  run 4s
  expect leader n2
  expect has n2 k4 v4
  expect lost = 0
program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 31ms
branches:
  - name: main
    cluster: cluster replication server=3 client=1 mode=semi-sync fallback=0ms latency=20ms seed=1
    lines:
      - line: load c1 put key=k% value=v% think=800ms
      - line: run 3s
      - line: chapter "Lose a disk"
      - line: lose n1
      - line: run 1s
      - line: command n2 promote
        compared:
          - kind: result
            simulator: promoted
            real: [promoted, promoted, promoted, promoted, promoted]
            verdict: agrees
          - kind: latency
            simulator: 40ms
            real: [37ms, 37ms, 37ms, 36ms, 36ms]
            verdict: agrees
      - line: run 4s
        compared:
          - kind: time
            subject: leader n2 becomes yes
            simulator: 40ms
            real: [34ms, 34ms, 35ms, 34ms, 35ms]
            verdict: agrees
      - line: expect leader n2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect has n2 k4 v4
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect lost = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
