scenario: |
  # Title: The sandbox: kill the leader, promote a follower, restart the old leader
  # PostgreSQL has no failover monitor, so an operator promotes n2 after 3 s. The client finds n2 by trying each server in turn.
  cluster replication server=3 client=1 latency=20ms seed=1
  load c1 put key=k% value=v% think=800ms
  run 3s
  chapter "Kill the leader"
  crash n1
  run 3s
  command n2 promote
  run 4s
  expect leader n2
  expect has n2 k5 v5
  expect has n3 k5 v5
  expect lost = 0
  chapter "Restart servers"
  restart n1
  run 2s
  expect leader n2
  expect writers = 1
program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 112ms
branches:
  - name: main
    cluster: cluster replication server=3 client=1 latency=20ms seed=1
    lines:
      - line: load c1 put key=k% value=v% think=800ms
      - line: run 3s
      - line: chapter "Kill the leader"
      - line: crash n1
      - line: run 3s
      - line: command n2 promote
        compared:
          - kind: result
            simulator: promoted
            real: [promoted, promoted, promoted, promoted, promoted]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [94ms, 108ms, 67ms, 68ms, 52ms]
            verdict: differs
            reason: 'PostgreSQL has to end recovery, and pg_promote checks for that only every 100 ms. In the model, the switch itself takes no time.'
      - line: run 4s
        compared:
          - kind: time
            subject: has n2 k5 v5 becomes yes
            simulator: 1.38s
            real: [1.39s, 1.33s, 1.22s, 1.34s, 1.38s]
            verdict: agrees
          - kind: time
            subject: has n3 k5 v5 becomes yes
            simulator: 1.4s
            real: [1.39s, 1.38s, 1.22s, 1.37s, 1.38s]
            verdict: agrees
      - line: expect leader n2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect has n2 k5 v5
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect has n3 k5 v5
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
      - line: chapter "Restart servers"
      - line: restart n1
      - line: run 2s
        compared:
          - kind: time
            subject: writers stops changing
            simulator: 20ms
            real: [never, never, never, never, never]
            verdict: differs
            reason: 'PostgreSQL never demotes an old primary: it accepts writes until an operator stops it and runs pg_rewind. In the model, it steps down and follows the new leader.'
      - line: expect leader n2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect writers = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["2", "2", "2", "2", "2"]
            verdict: differs
            reason: 'PostgreSQL never demotes an old primary: it accepts writes until an operator stops it and runs pg_rewind. In the model, it steps down and follows the new leader.'
