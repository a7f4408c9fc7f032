scenario: |
  # Title: A promoted server without followers can't acknowledge writes
  # n2 is the only server left, and is force-promoted. It accepts a semi-synchronous write, but acknowledges it only after n3 is back.
  cluster replication mode=semi-sync fallback=0ms latency=5ms seed=1
  run 100ms
  crash n3
  crash n1
  command n2 promote force=true
  run 1s
  command c1 put key=x value=new
  run 2500ms
  expect leader n2
  expect open c1 = 1
  restart n3
  run 2s
  expect acknowledged c1 = 1
  expect has n3 x new
program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 11ms
branches:
  - name: main
    cluster: cluster replication mode=semi-sync fallback=0ms latency=5ms seed=1
    lines:
      - line: run 100ms
      - line: crash n3
      - line: crash n1
      - line: command n2 promote force=true
        compared:
          - kind: result
            simulator: promoted
            real: [promoted, promoted, promoted, promoted, promoted]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [34ms, 34ms, 34ms, 34ms, 34ms]
            verdict: differs
            reason: PostgreSQL has to end recovery, and pg_promote checks for that only every 100 ms. In the model, the switch itself takes no time.
      - line: run 1s
      - line: command c1 put key=x value=new
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
          - kind: latency
            simulator: 3.03s
            real: [2.65s, 2.65s, 2.66s, 2.65s, 2.65s]
            verdict: agrees
      - line: run 2500ms
      - line: expect leader n2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect open c1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: restart n3
      - line: run 2s
        compared:
          - kind: time
            subject: has n3 x new becomes yes
            simulator: 515ms
            real: [169ms, 169ms, 169ms, 137ms, 170ms]
            verdict: differs
            reason: In the model, n3 learns of the new leader from a message that is repeated once a second. The real standby gets its new primary_conninfo as soon as it is up.
      - line: expect acknowledged c1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect has n3 x new
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
