program: PostgreSQL 15.18
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 8ms
branches:
  - name: main
    cluster: cluster transactions client=3 table=accounts rows=checking:0,savings:0 default-transaction-isolation=repeatable-read seed=1
    lines:
      - line: command c1 script "BEGIN; SELECT sum(balance) FROM accounts; \\if :sum < 10; UPDATE accounts SET balance = balance - 11 WHERE name = 'checking'; \\endif; COMMIT"
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
      - line: command c2 script "BEGIN; UPDATE accounts SET balance = balance + 20 WHERE name = 'savings'; COMMIT"
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
      - line: command c3 script "BEGIN READ ONLY; SELECT * FROM accounts ORDER BY name; COMMIT"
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
            real: [25ms, 27ms, 24ms, 19ms, 27ms]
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
            real: [20ms, 25ms, 17ms, 28ms, 27ms]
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
            real: [28ms, 23ms, 24ms, 22ms, 26ms]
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
            real: [24ms, 24ms, 32ms, 29ms, 32ms]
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
            real: [25ms, 24ms, 19ms, 23ms, 25ms]
            verdict: agrees
      - line: run 100ms
      - line: command c3 next
        compared:
          - kind: result
            simulator: done tag=BEGIN
            real: [done tag=BEGIN, done tag=BEGIN, done tag=BEGIN, done tag=BEGIN, done tag=BEGIN]
            verdict: agrees
          - kind: latency
            simulator: 17ms
            real: [20ms, 19ms, 22ms, 25ms, 26ms]
            verdict: agrees
      - line: run 100ms
      - line: command c3 next
        compared:
          - kind: result
            simulator: done tag="SELECT 2" cells=checking,0,savings,20
            real: ['done tag="SELECT 2" cells=checking,0,savings,20', 'done tag="SELECT 2" cells=checking,0,savings,20', 'done tag="SELECT 2" cells=checking,0,savings,20', 'done tag="SELECT 2" cells=checking,0,savings,20', 'done tag="SELECT 2" cells=checking,0,savings,20']
            verdict: agrees
          - kind: latency
            simulator: 22ms
            real: [27ms, 20ms, 24ms, 27ms, 28ms]
            verdict: agrees
      - line: run 100ms
      - line: command c3 next
        compared:
          - kind: result
            simulator: done tag=COMMIT
            real: [done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT]
            verdict: agrees
          - kind: latency
            simulator: 21ms
            real: [27ms, 23ms, 28ms, 18ms, 21ms]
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
            real: [24ms, 25ms, 25ms, 29ms, 27ms]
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
            real: [30ms, 30ms, 22ms, 25ms, 25ms]
            verdict: agrees
      - line: run 100ms
      - line: expect read c3 checking = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: expect read c3 savings = 20
        compared:
          - kind: expectation
            simulator: "20"
            real: ["20", "20", "20", "20", "20"]
            verdict: agrees
      - line: expect value checking = -11
        compared:
          - kind: expectation
            simulator: "-11"
            real: ["-11", "-11", "-11", "-11", "-11"]
            verdict: agrees
      - line: expect commits = 3
        compared:
          - kind: expectation
            simulator: "3"
            real: ["3", "3", "3", "3", "3"]
            verdict: agrees
      - line: expect anomaly read-only-anomaly = 1
        compared:
          - kind: expectation
            simulator: "1"
            verdict: unobserved
