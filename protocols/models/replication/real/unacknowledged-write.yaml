scenario: |
  # Title: An unacknowledged write is hidden on the leader until it restarts
  # With mode=sync, a write waits for the unreachable n3. n2 already serves it, but the leader hides it until a restart exposes its whole log.
  cluster replication mode=sync latency=5ms seed=1
  run 100ms
  partition n1 n2 c1 c2 | n3
  command c1 put key=x value=new
  run 300ms
  expect open c1 = 1
  expect has n1 x ""
  expect has n2 x new
  crash n1
  restart n1
  run 500ms
  expect has n1 x new
  expect acknowledged c1 = 0
program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 51ms
branches:
  - name: main
    cluster: cluster replication mode=sync latency=5ms seed=1
    lines:
      - line: run 100ms
      - line: partition n1 n2 c1 c2 | n3
      - line: command c1 put key=x value=new
        compared:
          - kind: result
            simulator: no response
            real: [no response, no response, no response, no response, no response]
            verdict: agrees
      - line: run 300ms
      - line: expect open c1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect has n1 x ""
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect has n2 x new
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: crash n1
      - line: restart n1
      - line: run 500ms
      - line: expect has n1 x new
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect acknowledged c1 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
