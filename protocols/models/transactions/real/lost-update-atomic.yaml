program: PostgreSQL 15.18
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 7ms
branches:
  - name: main
    cluster: cluster transactions table=counters default-transaction-isolation=read-committed seed=1
    lines:
      - line: command c1 script "BEGIN; UPDATE counters SET value = value + 1 WHERE name = 'x'; COMMIT"
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
      - line: command c2 script "BEGIN; UPDATE counters SET value = value + 1 WHERE name = 'x'; COMMIT"
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
      - line: run 100ms
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag=BEGIN
            real: [done tag=BEGIN, done tag=BEGIN, done tag=BEGIN, done tag=BEGIN, done tag=BEGIN]
            verdict: agrees
          - kind: latency
            simulator: 27ms
            real: [30ms, 30ms, 29ms, 25ms, 23ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag=BEGIN
            real: [done tag=BEGIN, done tag=BEGIN, done tag=BEGIN, done tag=BEGIN, done tag=BEGIN]
            verdict: agrees
          - kind: latency
            simulator: 26ms
            real: [27ms, 26ms, 25ms, 22ms, 24ms]
            verdict: agrees
      - line: run 100ms
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag="UPDATE 1"
            real: [done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1"]
            verdict: agrees
          - kind: latency
            simulator: 27ms
            real: [25ms, 18ms, 33ms, 29ms, 30ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag="UPDATE 1"
            real: [done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1"]
            verdict: agrees
          - kind: latency
            simulator: 127ms
            real: [130ms, 124ms, 132ms, 125ms, 127ms]
            verdict: agrees
      - line: run 100ms
      - line: expect blocked c2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag=COMMIT
            real: [done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [30ms, 19ms, 29ms, 26ms, 25ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag=COMMIT
            real: [done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT]
            verdict: agrees
          - kind: latency
            simulator: 20ms
            real: [26ms, 29ms, 29ms, 29ms, 25ms]
            verdict: agrees
      - line: run 100ms
      - line: expect value x = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
      - line: expect anomaly = 0
        compared:
          - kind: expectation
            simulator: "0"
            verdict: unobserved
