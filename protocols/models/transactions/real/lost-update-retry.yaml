program: PostgreSQL 15.18
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 7ms
branches:
  - name: main
    cluster: cluster transactions table=counters default-transaction-isolation=repeatable-read retries=1 seed=1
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
            real: [24ms, 24ms, 28ms, 22ms, 25ms]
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
            real: [22ms, 22ms, 23ms, 24ms, 22ms]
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
            real: [21ms, 24ms, 29ms, 27ms, 29ms]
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
            real: [32ms, 25ms, 23ms, 24ms, 24ms]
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
            real: [22ms, 23ms, 22ms, 23ms, 30ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag="UPDATE 1"
            real: [done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1"]
            verdict: agrees
          - kind: latency
            simulator: 227ms
            real: [234ms, 225ms, 225ms, 235ms, 235ms]
            verdict: agrees
      - line: run 100ms
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag=COMMIT
            real: [done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT]
            verdict: agrees
          - kind: latency
            simulator: 20ms
            real: [24ms, 24ms, 19ms, 27ms, 26ms]
            verdict: agrees
      - line: run 100ms
      - line: run 200ms
      - line: expect error c2 code=40001
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag=COMMIT
            real: [done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT]
            verdict: agrees
          - kind: latency
            simulator: 19ms
            real: [27ms, 22ms, 24ms, 24ms, 25ms]
            verdict: agrees
      - line: run 100ms
      - line: expect value x = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
      - line: expect aborts = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect anomaly = 0
        compared:
          - kind: expectation
            simulator: "0"
            verdict: unobserved
