program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 79ms
branches:
  - name: main
    cluster: cluster replication mode=semi-sync latency=5ms seed=1
    lines:
      - line: partition n1 c1 | n2 n3 c2
      - line: command c1 put key=x value=new
        compared:
          - kind: result
            simulator: done
            real: [timed-out, timed-out, timed-out, timed-out, timed-out]
            verdict: differs
            reason: 'The fallback to asynchronous replication is MySQL''s behavior. PostgreSQL waits for a standby indefinitely, so it never acknowledges the write.'
      - line: run until=acknowledged limit=20s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["no", "no", "no", "no", "no"]
            verdict: differs
            reason: 'The fallback to asynchronous replication is MySQL''s behavior. PostgreSQL waits for a standby indefinitely, so it never acknowledges the write.'
      - line: crash n1
      - line: heal
      - line: command n2 promote
        compared:
          - kind: result
            simulator: promoted
            real: [promoted, promoted, promoted, promoted, promoted]
            verdict: agrees
          - kind: latency
            simulator: 10ms
            real: [48ms, 55ms, 54ms, 46ms, 41ms]
            verdict: differs
            reason: 'PostgreSQL has to end recovery, and pg_promote checks for that only every 100 ms. In the model, the switch itself takes no time.'
      - line: run 1s
        compared:
          - kind: time
            subject: leader n2 becomes yes
            simulator: 10ms
            real: [51ms, 57ms, 49ms, 43ms, 0s]
            verdict: agrees
          - kind: time
            subject: lost stops changing
            simulator: 10ms
            real: [never, never, never, never, never]
            verdict: differs
            reason: 'The fallback to asynchronous replication is MySQL''s behavior. PostgreSQL waits for a standby indefinitely, so it never acknowledges the write.'
      - line: expect leader n2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect acknowledged c1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["0", "0", "0", "0", "0"]
            verdict: differs
            reason: 'The fallback to asynchronous replication is MySQL''s behavior. PostgreSQL waits for a standby indefinitely, so it never acknowledges the write.'
      - line: expect lost = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["0", "0", "0", "0", "0"]
            verdict: differs
            reason: 'The fallback to asynchronous replication is MySQL''s behavior. PostgreSQL waits for a standby indefinitely, so it never acknowledges the write.'
      - line: expect lost-writes = 1
        compared:
          - kind: expectation
            simulator: "1"
            verdict: unobserved
      - line: expect violations durable = 1
        compared:
          - kind: expectation
            simulator: "1"
            verdict: unobserved
