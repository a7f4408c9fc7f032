program: PostgreSQL 15.18
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 20ms
branches:
  - name: main
    cluster: cluster transactions table=accounts default-transaction-isolation=read-committed lock-timeout=600ms seed=1
    lines:
      - line: command c1 sql "BEGIN; SELECT * FROM accounts WHERE name = 'alice' FOR UPDATE"
        compared:
          - kind: result
            simulator: done tag="SELECT 1" cells=alice,100
            real: ['done tag="SELECT 1" cells=alice,100', 'done tag="SELECT 1" cells=alice,100', 'done tag="SELECT 1" cells=alice,100', 'done tag="SELECT 1" cells=alice,100', 'done tag="SELECT 1" cells=alice,100']
            verdict: agrees
      - line: run 200ms
      - line: command c2 sql "SELECT * FROM accounts WHERE name = 'alice' FOR UPDATE NOWAIT"
        compared:
          - kind: result
            simulator: 'ERROR 55P03: could not obtain lock on row in relation "accounts"'
            real: ['ERROR 55P03: could not obtain lock on row in relation "accounts"', 'ERROR 55P03: could not obtain lock on row in relation "accounts"', 'ERROR 55P03: could not obtain lock on row in relation "accounts"', 'ERROR 55P03: could not obtain lock on row in relation "accounts"', 'ERROR 55P03: could not obtain lock on row in relation "accounts"']
            verdict: agrees
          - kind: latency
            simulator: 26ms
            real: [25ms, 31ms, 32ms, 25ms, 26ms]
            verdict: agrees
      - line: run 200ms
      - line: expect error c2 code=55P03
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
      - line: command c2 sql "UPDATE accounts SET balance = 0 WHERE name = 'alice'"
        compared:
          - kind: result
            simulator: 'ERROR 55P03: canceling statement due to lock timeout'
            real: ['ERROR 55P03: canceling statement due to lock timeout', 'ERROR 55P03: canceling statement due to lock timeout', 'ERROR 55P03: canceling statement due to lock timeout', 'ERROR 55P03: canceling statement due to lock timeout', 'ERROR 55P03: canceling statement due to lock timeout']
            verdict: agrees
          - kind: latency
            simulator: 621ms
            real: [621ms, 620ms, 629ms, 623ms, 625ms]
            verdict: agrees
      - line: run 300ms
      - line: expect blocked c2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: run 600ms
      - line: expect not blocked
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: command c1 sql COMMIT
        compared:
          - kind: result
            simulator: done tag=COMMIT
            real: [done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [23ms, 31ms, 23ms, 20ms, 28ms]
            verdict: agrees
      - line: run 200ms
      - line: expect value alice = 100
        compared:
          - kind: expectation
            simulator: "100"
            real: ["100", "100", "100", "100", "100"]
            verdict: agrees
