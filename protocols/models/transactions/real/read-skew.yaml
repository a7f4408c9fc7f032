program: PostgreSQL 15.18
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 11ms
branches:
  - name: main
    cluster: cluster transactions table=accounts default-transaction-isolation=read-committed seed=1
    lines:
      - line: command c1 script "BEGIN; SELECT balance FROM accounts WHERE name = 'alice'; SELECT balance FROM accounts WHERE name = 'bob'; COMMIT"
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
      - line: command c2 script "BEGIN; UPDATE accounts SET balance = balance - 50 WHERE name = 'alice'; UPDATE accounts SET balance = balance + 50 WHERE name = 'bob'; COMMIT"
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
            real: [28ms, 23ms, 25ms, 22ms, 22ms]
            verdict: agrees
      - line: run 100ms
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag="SELECT 1" cells=100
            real: [done tag="SELECT 1" cells=100, done tag="SELECT 1" cells=100, done tag="SELECT 1" cells=100, done tag="SELECT 1" cells=100, done tag="SELECT 1" cells=100]
            verdict: agrees
          - kind: latency
            simulator: 27ms
            real: [27ms, 29ms, 20ms, 24ms, 26ms]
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
            real: [24ms, 28ms, 22ms, 25ms, 24ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag="UPDATE 1"
            real: [done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1"]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [23ms, 23ms, 26ms, 25ms, 22ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag="UPDATE 1"
            real: [done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1"]
            verdict: agrees
          - kind: latency
            simulator: 21ms
            real: [26ms, 23ms, 22ms, 30ms, 26ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag=COMMIT
            real: [done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT]
            verdict: agrees
          - kind: latency
            simulator: 22ms
            real: [28ms, 30ms, 24ms, 23ms, 24ms]
            verdict: agrees
      - line: run 100ms
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag="SELECT 1" cells=150
            real: [done tag="SELECT 1" cells=150, done tag="SELECT 1" cells=150, done tag="SELECT 1" cells=150, done tag="SELECT 1" cells=150, done tag="SELECT 1" cells=150]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [32ms, 25ms, 28ms, 26ms, 25ms]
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
            real: [23ms, 24ms, 22ms, 19ms, 28ms]
            verdict: agrees
      - line: run 100ms
      - line: expect read c1 alice = 100
        compared:
          - kind: expectation
            simulator: "100"
            real: ["100", "100", "100", "100", "100"]
            verdict: agrees
      - line: expect read c1 bob = 150
        compared:
          - kind: expectation
            simulator: "150"
            real: ["150", "150", "150", "150", "150"]
            verdict: agrees
      - line: expect sum = 200
        compared:
          - kind: expectation
            simulator: "200"
            real: ["200", "200", "200", "200", "200"]
            verdict: agrees
      - line: expect anomaly G-single = 1
        compared:
          - kind: expectation
            simulator: "1"
            verdict: unobserved
      - line: expect anomaly read-skew = 1
        compared:
          - kind: expectation
            simulator: "1"
            verdict: unobserved
