program: PostgreSQL 15.18
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 5ms
branches:
  - name: main
    cluster: cluster transactions table=counters default-transaction-isolation=read-committed seed=1
    lines:
      - line: command c1 script "BEGIN; SELECT value FROM counters WHERE name = 'x'; UPDATE counters SET value = :x + 1 WHERE name = 'x'; COMMIT"
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
      - line: command c2 script "BEGIN; SELECT value FROM counters WHERE name = 'x'; UPDATE counters SET value = :x + 1 WHERE name = 'x'; COMMIT"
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
            real: [30ms, 22ms, 31ms, 21ms, 24ms]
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
            real: [27ms, 20ms, 27ms, 26ms, 29ms]
            verdict: agrees
      - line: run 100ms
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag="SELECT 1" cells=0
            real: [done tag="SELECT 1" cells=0, done tag="SELECT 1" cells=0, done tag="SELECT 1" cells=0, done tag="SELECT 1" cells=0, done tag="SELECT 1" cells=0]
            verdict: agrees
          - kind: latency
            simulator: 27ms
            real: [28ms, 25ms, 24ms, 24ms, 27ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag="SELECT 1" cells=0
            real: [done tag="SELECT 1" cells=0, done tag="SELECT 1" cells=0, done tag="SELECT 1" cells=0, done tag="SELECT 1" cells=0, done tag="SELECT 1" cells=0]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [30ms, 20ms, 25ms, 27ms, 29ms]
            verdict: agrees
      - line: run 100ms
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag="UPDATE 1"
            real: [done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1"]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [26ms, 18ms, 22ms, 20ms, 27ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag="UPDATE 1"
            real: [done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1"]
            verdict: agrees
          - kind: latency
            simulator: 123ms
            real: [126ms, 134ms, 130ms, 130ms, 126ms]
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
            simulator: 20ms
            real: [31ms, 26ms, 25ms, 25ms, 25ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag=COMMIT
            real: [done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [28ms, 27ms, 27ms, 25ms, 25ms]
            verdict: agrees
      - line: run 100ms
      - line: expect commits = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
      - line: expect value x = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect anomaly lost-update = 1
        compared:
          - kind: expectation
            simulator: "1"
            verdict: unobserved
