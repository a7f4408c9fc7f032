program: PostgreSQL 15.18
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 6ms
branches:
  - name: main
    cluster: cluster transactions default-transaction-isolation=serializable seed=1
    lines:
      - line: command c1 script "BEGIN; SELECT count(*) FROM doctors WHERE on_call; \\if :count >= 2; UPDATE doctors SET on_call = false WHERE name = 'alice'; \\endif; COMMIT"
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
      - line: command c2 script "BEGIN; SELECT count(*) FROM doctors WHERE on_call; \\if :count >= 2; UPDATE doctors SET on_call = false WHERE name = 'bob'; \\endif; COMMIT"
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
            real: [27ms, 29ms, 22ms, 24ms, 24ms]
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
            real: [24ms, 27ms, 20ms, 24ms, 28ms]
            verdict: agrees
      - line: run 100ms
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag="SELECT 1" cells=2
            real: [done tag="SELECT 1" cells=2, done tag="SELECT 1" cells=2, done tag="SELECT 1" cells=2, done tag="SELECT 1" cells=2, done tag="SELECT 1" cells=2]
            verdict: agrees
          - kind: latency
            simulator: 27ms
            real: [31ms, 23ms, 29ms, 22ms, 22ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag="SELECT 1" cells=2
            real: [done tag="SELECT 1" cells=2, done tag="SELECT 1" cells=2, done tag="SELECT 1" cells=2, done tag="SELECT 1" cells=2, done tag="SELECT 1" cells=2]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [24ms, 27ms, 24ms, 19ms, 29ms]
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
            real: [21ms, 20ms, 29ms, 23ms, 27ms]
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
            real: [23ms, 21ms, 20ms, 22ms, 23ms]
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
            real: [26ms, 31ms, 31ms, 25ms, 21ms]
            verdict: agrees
      - line: run 100ms
      - line: expect not error
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: command c2 next
        compared:
          - kind: result
            simulator: 'ERROR 40001: could not serialize access due to read/write dependencies among transactions'
            real: ['ERROR 40001: could not serialize access due to read/write dependencies among transactions', 'ERROR 40001: could not serialize access due to read/write dependencies among transactions', 'ERROR 40001: could not serialize access due to read/write dependencies among transactions', 'ERROR 40001: could not serialize access due to read/write dependencies among transactions', 'ERROR 40001: could not serialize access due to read/write dependencies among transactions']
            verdict: agrees
          - kind: latency
            simulator: 22ms
            real: [28ms, 24ms, 23ms, 28ms, 22ms]
            verdict: agrees
      - line: run 100ms
      - line: expect error c2 code=40001
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect count value=true = 1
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
