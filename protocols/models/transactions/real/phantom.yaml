program: PostgreSQL 15.18
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 4ms
branches:
  - name: main
    cluster: cluster transactions table=bookings default-transaction-isolation=repeatable-read seed=1
    lines:
      - line: command c1 script "BEGIN; SELECT * FROM bookings WHERE room = 101 FOR UPDATE; \\if :ROW_COUNT = 0; INSERT INTO bookings VALUES ('alice', 101); \\endif; COMMIT"
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
      - line: command c2 script "BEGIN; SELECT * FROM bookings WHERE room = 101 FOR UPDATE; \\if :ROW_COUNT = 0; INSERT INTO bookings VALUES ('bob', 101); \\endif; COMMIT"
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
            real: [29ms, 25ms, 25ms, 23ms, 30ms]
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
            real: [29ms, 30ms, 26ms, 29ms, 23ms]
            verdict: agrees
      - line: run 100ms
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag="SELECT 0"
            real: [done tag="SELECT 0", done tag="SELECT 0", done tag="SELECT 0", done tag="SELECT 0", done tag="SELECT 0"]
            verdict: agrees
          - kind: latency
            simulator: 27ms
            real: [18ms, 20ms, 28ms, 26ms, 23ms]
            verdict: agrees
      - line: run 100ms
      - line: command c2 next
        compared:
          - kind: result
            simulator: done tag="SELECT 0"
            real: [done tag="SELECT 0", done tag="SELECT 0", done tag="SELECT 0", done tag="SELECT 0", done tag="SELECT 0"]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [31ms, 27ms, 19ms, 23ms, 28ms]
            verdict: agrees
      - line: run 100ms
      - line: expect not blocked
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: command c1 next
        compared:
          - kind: result
            simulator: done tag="INSERT 0 1"
            real: [done tag="INSERT 0 1", done tag="INSERT 0 1", done tag="INSERT 0 1", done tag="INSERT 0 1", done tag="INSERT 0 1"]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [22ms, 28ms, 26ms, 22ms, 25ms]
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
            real: [30ms, 26ms, 22ms, 26ms, 26ms]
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
            real: [25ms, 19ms, 27ms, 24ms, 21ms]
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
            real: [29ms, 25ms, 26ms, 19ms, 27ms]
            verdict: agrees
      - line: run 100ms
      - line: expect count value=101 = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
      - line: expect anomaly phantom = 1
        compared:
          - kind: expectation
            simulator: "1"
            verdict: unobserved
      - line: expect anomaly G2-item = 0
        compared:
          - kind: expectation
            simulator: "0"
            verdict: unobserved
