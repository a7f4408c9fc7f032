program: PostgreSQL 15.18
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 6ms
branches:
  - name: main
    cluster: cluster transactions default-transaction-isolation=repeatable-read seed=1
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
            real: [24ms, 28ms, 18ms, 32ms, 24ms]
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
            real: [23ms, 20ms, 29ms, 25ms, 21ms]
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
            real: [29ms, 19ms, 26ms, 28ms, 25ms]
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
            real: [28ms, 20ms, 26ms, 28ms, 26ms]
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
            real: [28ms, 29ms, 22ms, 27ms, 29ms]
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
            real: [23ms, 23ms, 24ms, 26ms, 28ms]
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
            real: [30ms, 19ms, 20ms, 24ms, 22ms]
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
            real: [24ms, 29ms, 25ms, 23ms, 20ms]
            verdict: agrees
      - line: run 100ms
      - line: expect commits = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
      - line: expect count value=true = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: expect anomaly G2-item = 1
        compared:
          - kind: expectation
            simulator: "1"
            verdict: unobserved
      - line: expect anomaly write-skew = 1
        compared:
          - kind: expectation
            simulator: "1"
            verdict: unobserved
