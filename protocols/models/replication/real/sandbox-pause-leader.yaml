scenario: |
  # Title: The sandbox: pause the leader
  # Without a monitor, there is no failover. A write waits until n1 resumes after 5 s, because the followers reject its retries.
  cluster replication server=3 client=1 latency=20ms seed=1
  load c1 put key=k% value=v% think=800ms
  run 3s
  chapter "Pause the leader"
  pause n1 for=5s
  run 9s
  expect has n2 k5 v5
  expect p99 op=put >= 4s
  expect leader n1
  expect lost = 0
program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 86ms
branches:
  - name: main
    cluster: cluster replication server=3 client=1 latency=20ms seed=1
    lines:
      - line: load c1 put key=k% value=v% think=800ms
      - line: run 3s
      - line: chapter "Pause the leader"
      - line: pause n1 for=5s
      - line: run 9s
        compared:
          - kind: time
            subject: has n2 k5 v5 becomes yes
            simulator: 5.02s
            real: [5.11s, 5.07s, 5.11s, 5.05s, 5.08s]
            verdict: agrees
      - line: expect has n2 k5 v5
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect p99 op=put >= 4s
        compared:
          - kind: expectation
            simulator: 4.66s
            real: [4.74s, 4.74s, 4.75s, 4.82s, 4.74s]
            verdict: agrees
      - line: expect leader n1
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
