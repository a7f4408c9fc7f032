program: PostgreSQL 15.18
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 27ms
branches:
  - name: main
    cluster: cluster transactions default-transaction-isolation=repeatable-read seed=1
    lines:
      - line: command c1 sql "CREATE TABLE scores (class int, value int); INSERT INTO scores VALUES (1, 5), (1, 7), (2, 40), (2, 60)"
        compared:
          - kind: result
            simulator: done tag="INSERT 0 4"
            real: [done tag="INSERT 0 4", done tag="INSERT 0 4", done tag="INSERT 0 4", done tag="INSERT 0 4", done tag="INSERT 0 4"]
            verdict: agrees
      - line: run 200ms
      - line: command c1 sql "BEGIN; SELECT sum(value) FROM scores WHERE class = 1; INSERT INTO scores VALUES (2, :sum)"
        compared:
          - kind: result
            simulator: done tag="INSERT 0 1"
            real: [done tag="INSERT 0 1", done tag="INSERT 0 1", done tag="INSERT 0 1", done tag="INSERT 0 1", done tag="INSERT 0 1"]
            verdict: agrees
          - kind: latency
            simulator: 67ms
            real: [80ms, 70ms, 72ms, 75ms, 65ms]
            verdict: agrees
      - line: run 200ms
      - line: command c2 sql "BEGIN; SELECT sum(value) FROM scores WHERE class = 2; INSERT INTO scores VALUES (1, :sum)"
        compared:
          - kind: result
            simulator: done tag="INSERT 0 1"
            real: [done tag="INSERT 0 1", done tag="INSERT 0 1", done tag="INSERT 0 1", done tag="INSERT 0 1", done tag="INSERT 0 1"]
            verdict: agrees
          - kind: latency
            simulator: 70ms
            real: [69ms, 80ms, 89ms, 80ms, 86ms]
            verdict: agrees
      - line: run 200ms
      - line: command c1 sql COMMIT
        compared:
          - kind: result
            simulator: done tag=COMMIT
            real: [done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT]
            verdict: agrees
          - kind: latency
            simulator: 23ms
            real: [23ms, 21ms, 29ms, 28ms, 21ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 sql COMMIT
        compared:
          - kind: result
            simulator: done tag=COMMIT
            real: [done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT, done tag=COMMIT]
            verdict: agrees
          - kind: latency
            simulator: 22ms
            real: [24ms, 31ms, 27ms, 19ms, 23ms]
            verdict: agrees
      - line: run 100ms
      - line: expect read c1 sum = 12
        compared:
          - kind: expectation
            simulator: "12"
            real: ["12", "12", "12", "12", "12"]
            verdict: agrees
      - line: expect read c2 sum = 100
        compared:
          - kind: expectation
            simulator: "100"
            real: ["100", "100", "100", "100", "100"]
            verdict: agrees
      - line: expect commits = 4
        compared:
          - kind: expectation
            simulator: "4"
            real: ["4", "4", "4", "4", "4"]
            verdict: agrees
      - line: expect anomaly phantom = 1
        compared:
          - kind: expectation
            simulator: "1"
            verdict: unobserved
