scenario: |
  # Title: The sandbox: kill a follower, then restart it
  # Asynchronous writes don't wait for the crashed n2. After its restart, it replays the writes that it missed.
  cluster replication server=3 client=1 latency=20ms seed=1
  load c1 put key=k% value=v% think=800ms
  run 3s
  chapter "Kill a follower"
  crash n2
  run 3s
  expect has n3 k7 v7
  expect p99 op=put = 40ms
  chapter "Restart servers"
  restart n2
  run 2s
  expect has n2 k7 v7
  expect leader n1
program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 91ms
branches:
  - name: main
    cluster: cluster replication server=3 client=1 latency=20ms seed=1
    lines:
      - line: load c1 put key=k% value=v% think=800ms
      - line: run 3s
      - line: chapter "Kill a follower"
      - line: crash n2
      - line: run 3s
        compared:
          - kind: time
            subject: has n3 k7 v7 becomes yes
            simulator: 2.08s
            real: [2.05s, 2.08s, 2.07s, 2.05s, 2.03s]
            verdict: agrees
      - line: expect has n3 k7 v7
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect p99 op=put = 40ms
        compared:
          - kind: expectation
            simulator: 40ms
            real: [58ms, 48ms, 50ms, 52ms, 47ms]
            verdict: agrees
      - line: chapter "Restart servers"
      - line: restart n2
      - line: run 2s
        compared:
          - kind: time
            subject: has n2 k7 v7 becomes yes
            simulator: 80ms
            real: [388ms, 407ms, 606ms, 534ms, 423ms]
            verdict: differs
            reason: 'A restarted standby has to start a WAL receiver and open a replication connection, which takes several round trips. The model has no connections.'
      - line: expect has n2 k7 v7
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect leader n1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
