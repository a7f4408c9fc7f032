program: PostgreSQL 15.18
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 23ms
branches:
  - name: main
    cluster: cluster transactions table=accounts default-transaction-isolation=read-committed seed=1
    lines:
      - line: command c1 sql "BEGIN; SELECT * FROM accounts WHERE name = 'alice' FOR SHARE"
        compared:
          - kind: result
            simulator: done tag="SELECT 1" cells=alice,100
            real: ['done tag="SELECT 1" cells=alice,100', 'done tag="SELECT 1" cells=alice,100', 'done tag="SELECT 1" cells=alice,100', 'done tag="SELECT 1" cells=alice,100', 'done tag="SELECT 1" cells=alice,100']
            verdict: agrees
      - line: run 200ms
      - line: command c2 sql "BEGIN; SELECT * FROM accounts WHERE name = 'alice' FOR SHARE"
        compared:
          - kind: result
            simulator: done tag="SELECT 1" cells=alice,100
            real: ['done tag="SELECT 1" cells=alice,100', 'done tag="SELECT 1" cells=alice,100', 'done tag="SELECT 1" cells=alice,100', 'done tag="SELECT 1" cells=alice,100', 'done tag="SELECT 1" cells=alice,100']
            verdict: agrees
          - kind: latency
            simulator: 49ms
            real: [54ms, 55ms, 51ms, 57ms, 77ms]
            verdict: agrees
      - line: run 200ms
      - line: expect not blocked
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: command c1 sql "UPDATE accounts SET balance = balance - 10 WHERE name = 'alice'; COMMIT"
        compared:
          - kind: result
            simulator: done tag=COMMIT
            real: [done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT]
            verdict: agrees
          - kind: latency
            simulator: 2.24s
            real: [2.26s, 2.26s, 2.25s, 2.27s, 2.26s]
            verdict: agrees
      - line: run 1200ms
        compared:
          - kind: time
            subject: blocked c1 becomes yes
            simulator: 15ms
            real: [38ms, 35ms, 35ms, 34ms, 37ms]
            verdict: agrees
      - line: expect blocked c1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: command c2 sql "UPDATE accounts SET balance = balance - 20 WHERE name = 'alice'; COMMIT"
        compared:
          - kind: result
            simulator: 'ERROR 40P01: deadlock detected'
            real: ['ERROR 40P01: deadlock detected', 'ERROR 40P01: deadlock detected', 'ERROR 40P01: deadlock detected', 'ERROR 40P01: deadlock detected', 'ERROR 40P01: deadlock detected']
            verdict: agrees
          - kind: latency
            simulator: 1.04s
            real: [1.06s, 1.06s, 1.06s, 1.06s, 1.06s]
            verdict: agrees
      - line: run 500ms
      - line: expect deadlocked
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: run 800ms
      - line: expect error c2 code=40P01
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect value alice = 90
        compared:
          - kind: expectation
            simulator: "90"
            real: ["90", "90", "90", "90", "90"]
            verdict: agrees
