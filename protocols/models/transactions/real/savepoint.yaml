program: PostgreSQL 15.18
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 29ms
branches:
  - name: main
    cluster: cluster transactions table=accounts rows=alice:100,bob:100,carol:100 default-transaction-isolation=read-committed seed=1
    lines:
      - line: command c1 sql "BEGIN; UPDATE accounts SET balance = balance - 10 WHERE name = 'alice'; SAVEPOINT debited; UPDATE accounts SET balance = balance + 10 WHERE name = 'bob'"
        compared:
          - kind: result
            simulator: done tag="UPDATE 1"
            real: [done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1"]
            verdict: agrees
      - line: run 300ms
      - line: command c2 sql "UPDATE accounts SET balance = balance + 1 WHERE name = 'bob'"
        compared:
          - kind: result
            simulator: done tag="UPDATE 1"
            real: [done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1"]
            verdict: agrees
          - kind: latency
            simulator: 230ms
            real: [224ms, 225ms, 234ms, 227ms, 231ms]
            verdict: agrees
      - line: run 200ms
      - line: expect blocked c2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: command c1 sql "ROLLBACK TO debited"
        compared:
          - kind: result
            simulator: done tag=ROLLBACK
            real: [done tag=ROLLBACK, done tag=ROLLBACK, done tag=ROLLBACK, done tag=ROLLBACK, done tag=ROLLBACK]
            verdict: agrees
          - kind: latency
            simulator: 23ms
            real: [25ms, 24ms, 33ms, 25ms, 24ms]
            verdict: agrees
      - line: run 200ms
      - line: expect not blocked
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect value bob = 101
        compared:
          - kind: expectation
            simulator: "101"
            real: ["101", "101", "101", "101", "101"]
            verdict: agrees
      - line: command c2 sql "UPDATE accounts SET balance = balance + 1 WHERE name = 'alice'"
        compared:
          - kind: result
            simulator: done tag="UPDATE 1"
            real: [done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1"]
            verdict: agrees
          - kind: latency
            simulator: 244ms
            real: [256ms, 255ms, 262ms, 252ms, 269ms]
            verdict: agrees
      - line: run 200ms
      - line: expect blocked c2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: command c1 sql "UPDATE accounts SET balance = balance + 10 WHERE name = 'carol'; COMMIT"
        compared:
          - kind: result
            simulator: done tag=COMMIT
            real: [done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT]
            verdict: agrees
          - kind: latency
            simulator: 43ms
            real: [52ms, 49ms, 59ms, 49ms, 62ms]
            verdict: agrees
      - line: run 300ms
      - line: expect value alice = 91
        compared:
          - kind: expectation
            simulator: "91"
            real: ["91", "91", "91", "91", "91"]
            verdict: agrees
      - line: expect value bob = 101
        compared:
          - kind: expectation
            simulator: "101"
            real: ["101", "101", "101", "101", "101"]
            verdict: agrees
      - line: expect value carol = 110
        compared:
          - kind: expectation
            simulator: "110"
            real: ["110", "110", "110", "110", "110"]
            verdict: agrees
