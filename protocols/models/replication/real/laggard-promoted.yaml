program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 75ms
branches:
  - name: main
    cluster: cluster replication mode=semi-sync latency=5ms seed=1
    lines:
      - line: link n1 n3 latency=300ms
      - line: command c1 put key=x value=new
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
      - line: run until=acknowledged
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: crash n1
      - line: command n3 promote force=true
        compared:
          - kind: result
            simulator: promoted
            real: [promoted, promoted, promoted, promoted, promoted]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [40ms, 65ms, 38ms, 53ms, 36ms]
            verdict: differs
            reason: 'PostgreSQL has to end recovery, and pg_promote checks for that only every 100 ms. In the model, the switch itself takes no time.'
      - line: run 1s
        compared:
          - kind: time
            subject: has n2 x "" becomes yes
            simulator: 5ms
            real: [never, never, never, never, never]
            verdict: differs
            reason: 'A PostgreSQL standby that is ahead of the new primary can''t follow its timeline, and keeps the write until an operator runs pg_rewind. The model truncates the log automatically.'
      - line: expect lost = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect has n2 x ""
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["no", "no", "no", "no", "no"]
            verdict: differs
            reason: 'A PostgreSQL standby that is ahead of the new primary can''t follow its timeline, and keeps the write until an operator runs pg_rewind. The model truncates the log automatically.'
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
