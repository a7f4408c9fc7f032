program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 81ms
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
      - line: command n3 promote
        compared:
          - kind: result
            simulator: promoted
            real: [promoted, promoted, promoted, promoted, promoted]
            verdict: agrees
          - kind: latency
            simulator: 10ms
            real: [37ms, 38ms, 39ms, 37ms, 44ms]
            verdict: differs
            reason: 'PostgreSQL has to end recovery, and pg_promote checks for that only every 100 ms. In the model, the switch itself takes no time.'
      - line: run 1s
        compared:
          - kind: time
            subject: leader n3 becomes yes
            simulator: 10ms
            real: [0s, 0s, 0s, 0s, 0s]
            verdict: agrees
          - kind: time
            subject: has n3 x new becomes yes
            simulator: 10ms
            real: [never, never, never, never, never]
            verdict: differs
            reason: 'PostgreSQL promotes a standby with the WAL that it has, so the acknowledged write is lost. The model''s catch-up before a promotion is the job of a failover manager.'
      - line: expect leader n3
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect lost = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["1", "1", "1", "1", "1"]
            verdict: differs
            reason: 'PostgreSQL promotes a standby with the WAL that it has, so the acknowledged write is lost. The model''s catch-up before a promotion is the job of a failover manager.'
      - line: expect has n3 x new
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["no", "no", "no", "no", "no"]
            verdict: differs
            reason: 'PostgreSQL promotes a standby with the WAL that it has, so the acknowledged write is lost. The model''s catch-up before a promotion is the job of a failover manager.'
      - line: expect lost-writes = 0
        compared:
          - kind: expectation
            simulator: "0"
            verdict: unobserved
