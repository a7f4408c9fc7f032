program: PostgreSQL 15.18
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 10ms
branches:
  - name: main
    cluster: cluster transactions table=accounts default-transaction-isolation=read-committed seed=1
    lines:
      - line: command c1 script "BEGIN; UPDATE accounts SET balance = balance - 10 WHERE name = 'alice'; UPDATE accounts SET balance = balance + 10 WHERE name = 'bob'; COMMIT"
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
      - line: command c2 script "BEGIN; UPDATE accounts SET balance = balance - 20 WHERE name = 'bob'; UPDATE accounts SET balance = balance + 20 WHERE name = 'alice'; COMMIT"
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
            real: [23ms, 27ms, 24ms, 23ms, 24ms]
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
            real: [23ms, 23ms, 23ms, 28ms, 24ms]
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
            real: [26ms, 22ms, 19ms, 18ms, 26ms]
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
            real: [27ms, 19ms, 27ms, 21ms, 20ms]
            verdict: agrees
      - line: run 100ms
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag="UPDATE 1"
            real: [done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1", done tag="UPDATE 1"]
            verdict: agrees
          - kind: latency
            simulator: 2.12s
            real: [2.13s, 2.13s, 2.13s, 2.13s, 2.13s]
            verdict: agrees
      - line: run 100ms
      - line: run 1s
      - line: expect blocked c1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect not deadlocked
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: command c2 next
        compared:
          - kind: result
            simulator: 'ERROR 40P01: deadlock detected'
            real: ['ERROR 40P01: deadlock detected', 'ERROR 40P01: deadlock detected', 'ERROR 40P01: deadlock detected', 'ERROR 40P01: deadlock detected', 'ERROR 40P01: deadlock detected']
            verdict: agrees
          - kind: latency
            simulator: 1.02s
            real: [1.02s, 1.02s, 1.02s, 1.02s, 1.03s]
            verdict: agrees
      - line: run 100ms
      - line: run 800ms
      - line: expect deadlocked
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: run 200ms
      - line: expect error c2 code=40P01
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect not blocked
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag=COMMIT
            real: [done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT]
            verdict: agrees
          - kind: latency
            simulator: 20ms
            real: [22ms, 21ms, 27ms, 24ms, 25ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag=ROLLBACK
            real: [done tag=ROLLBACK, done tag=ROLLBACK, done tag=ROLLBACK, done tag=ROLLBACK, done tag=ROLLBACK]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [27ms, 22ms, 27ms, 28ms, 30ms]
            verdict: agrees
      - line: run 100ms
      - line: expect aborts = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect value alice = 90
        compared:
          - kind: expectation
            simulator: "90"
            real: ["90", "90", "90", "90", "90"]
            verdict: agrees
      - line: expect sum = 200
        compared:
          - kind: expectation
            simulator: "200"
            real: ["200", "200", "200", "200", "200"]
            verdict: agrees
