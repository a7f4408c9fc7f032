scenario: |
  # Title: One crashed follower blocks synchronous writes
  # With mode=sync, a write waits for the crashed n3. It is acknowledged once n3 has restarted and received it.
  cluster replication mode=sync latency=5ms seed=1
  run 100ms
  crash n3
  command c1 put key=x value=new
  run 2500ms
  expect open c1 = 1
  restart n3
  run until=acknowledged limit=5s
  expect has n3 x new
program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 46ms
branches:
  - name: main
    cluster: cluster replication mode=sync latency=5ms seed=1
    lines:
      - line: run 100ms
      - line: crash n3
      - line: command c1 put key=x value=new
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
          - kind: latency
            simulator: 2.53s
            real: [2.6s, 2.61s, 2.61s, 2.68s, 2.68s]
            verdict: agrees
      - line: run 2500ms
      - line: expect open c1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: restart n3
      - line: run until=acknowledged limit=5s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 30ms
            real: [109ms, 111ms, 109ms, 181ms, 179ms]
            verdict: differs
            reason: 'A restarted standby has to start a WAL receiver and open a replication connection, which takes several round trips. The model has no connections.'
      - line: expect has n3 x new
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
