program: PostgreSQL 15.18
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 7ms
branches:
  - name: main
    cluster: cluster transactions table=test default-transaction-isolation=serializable seed=1
    lines:
      - line: command c1 script "BEGIN; SELECT * FROM test WHERE id = 1; INSERT INTO test VALUES (3, 30); COMMIT"
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
      - line: command c2 script "BEGIN; SELECT * FROM test WHERE id = 2; INSERT INTO test VALUES (4, 40); COMMIT"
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
            real: [20ms, 24ms, 27ms, 21ms, 26ms]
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
            real: [28ms, 23ms, 20ms, 22ms, 23ms]
            verdict: agrees
      - line: run 100ms
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag="SELECT 1" cells=1,10
            real: ['done tag="SELECT 1" cells=1,10', 'done tag="SELECT 1" cells=1,10', 'done tag="SELECT 1" cells=1,10', 'done tag="SELECT 1" cells=1,10', 'done tag="SELECT 1" cells=1,10']
            verdict: agrees
          - kind: latency
            simulator: 27ms
            real: [24ms, 30ms, 24ms, 28ms, 26ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag="SELECT 1" cells=2,20
            real: ['done tag="SELECT 1" cells=2,20', 'done tag="SELECT 1" cells=2,20', 'done tag="SELECT 1" cells=2,20', 'done tag="SELECT 1" cells=2,20', 'done tag="SELECT 1" cells=2,20']
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [23ms, 21ms, 29ms, 20ms, 23ms]
            verdict: agrees
      - line: run 100ms
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag="INSERT 0 1"
            real: [done tag="INSERT 0 1", done tag="INSERT 0 1", done tag="INSERT 0 1", done tag="INSERT 0 1", done tag="INSERT 0 1"]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [21ms, 29ms, 25ms, 24ms, 25ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag="INSERT 0 1"
            real: [done tag="INSERT 0 1", done tag="INSERT 0 1", done tag="INSERT 0 1", done tag="INSERT 0 1", done tag="INSERT 0 1"]
            verdict: agrees
          - kind: latency
            simulator: 21ms
            real: [21ms, 22ms, 20ms, 22ms, 27ms]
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
            real: [29ms, 20ms, 26ms, 24ms, 22ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: 'ERROR 40001: could not serialize access due to read/write dependencies among transactions'
            real: ['ERROR 40001: could not serialize access due to read/write dependencies among transactions', 'ERROR 40001: could not serialize access due to read/write dependencies among transactions', 'ERROR 40001: could not serialize access due to read/write dependencies among transactions', 'ERROR 40001: could not serialize access due to read/write dependencies among transactions', 'ERROR 40001: could not serialize access due to read/write dependencies among transactions']
            verdict: agrees
          - kind: latency
            simulator: 22ms
            real: [28ms, 26ms, 30ms, 28ms, 26ms]
            verdict: agrees
      - line: run 100ms
      - line: expect error c2 code=40001
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect commits = 1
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
