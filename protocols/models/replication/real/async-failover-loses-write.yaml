scenario: |
  # Title: An asynchronous failover loses an acknowledged write
  # n1 acknowledges a write that neither follower has received, and crashes. After n2 is promoted, the client can't read its own write.
  cluster replication latency=5ms seed=1
  run 100ms
  partition n1 c1 | n2 n3 c2
  command c1 put key=x value=new
  run 100ms
  crash n1
  heal
  command n2 promote
  run 1s
  command c1 get key=x
  run 2s
  expect leader n2
  expect lost = 1
  expect missed-own c1 = 1
program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 83ms
branches:
  - name: main
    cluster: cluster replication latency=5ms seed=1
    lines:
      - line: run 100ms
      - line: partition n1 c1 | n2 n3 c2
      - line: command c1 put key=x value=new
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
          - kind: latency
            simulator: 10ms
            real: [15ms, 17ms, 20ms, 17ms, 13ms]
            verdict: agrees
      - line: run 100ms
      - line: crash n1
      - line: heal
      - line: command n2 promote
        compared:
          - kind: result
            simulator: promoted
            real: [promoted, promoted, promoted, promoted, promoted]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [41ms, 41ms, 37ms, 42ms, 35ms]
            verdict: differs
            reason: 'PostgreSQL has to end recovery, and pg_promote checks for that only every 100 ms. In the model, the switch itself takes no time.'
      - line: run 1s
      - line: command c1 get key=x
        compared:
          - kind: result
            simulator: value
            real: [value, value, value, value, value]
            verdict: agrees
          - kind: latency
            simulator: 1.01s
            real: [1.01s, 1.02s, 1.01s, 1.01s, 1.01s]
            verdict: agrees
      - line: run 2s
        compared:
          - kind: time
            subject: missed-own c1 stops changing
            simulator: 1.01s
            real: [1.04s, 1.04s, 1.03s, 1.03s, 1.01s]
            verdict: agrees
      - line: expect leader n2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect lost = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect missed-own c1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
