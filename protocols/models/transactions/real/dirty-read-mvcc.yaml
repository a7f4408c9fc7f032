program: PostgreSQL 15.18
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 9ms
branches:
  - name: main
    cluster: cluster transactions table=accounts default-transaction-isolation=read-committed seed=1
    lines:
      - line: command c1 script "BEGIN; UPDATE accounts SET balance = 0 WHERE name = 'alice'; ROLLBACK"
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
      - line: command c2 script "BEGIN; SELECT balance FROM accounts WHERE name = 'alice'; COMMIT"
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
            real: [21ms, 24ms, 26ms, 20ms, 28ms]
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
            real: [25ms, 23ms, 29ms, 25ms, 24ms]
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
            real: [24ms, 23ms, 22ms, 26ms, 24ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag="SELECT 1" cells=100
            real: [done tag="SELECT 1" cells=100, done tag="SELECT 1" cells=100, done tag="SELECT 1" cells=100, done tag="SELECT 1" cells=100, done tag="SELECT 1" cells=100]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [21ms, 23ms, 20ms, 26ms, 26ms]
            verdict: agrees
      - line: run 100ms
      - line: expect not blocked c2
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect read c2 alice = 100
        compared:
          - kind: expectation
            simulator: "100"
            real: ["100", "100", "100", "100", "100"]
            verdict: agrees
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag=ROLLBACK
            real: [done tag=ROLLBACK, done tag=ROLLBACK, done tag=ROLLBACK, done tag=ROLLBACK, done tag=ROLLBACK]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [23ms, 19ms, 27ms, 23ms, 22ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag=COMMIT
            real: [done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT]
            verdict: agrees
          - kind: latency
            simulator: 21ms
            real: [27ms, 24ms, 24ms, 20ms, 21ms]
            verdict: agrees
      - line: run 100ms
      - line: expect anomaly = 0
        compared:
          - kind: expectation
            simulator: "0"
            verdict: unobserved
