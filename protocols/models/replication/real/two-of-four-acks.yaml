scenario: |
  # Title: A write waits for the second fastest of four followers
  # The followers are 20, 60, 150 and 300 ms from the leader. With acks=2, the write waits for a round trip to the second, and to the third once the first is down.
  cluster replication nodes=5 mode=sync acks=2 client=1 latency=5ms seed=1
  link n1 n2 latency=20ms both=true
  link n1 n3 latency=60ms both=true
  link n1 n4 latency=150ms both=true
  link n1 n5 latency=300ms both=true
  run 1s
  command c1 put key=x value=a
  run 2s
  crash n2
  command c1 put key=x value=b
  run 1s
  expect acknowledged c1 = 2
program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 44ms
branches:
  - name: main
    cluster: cluster replication nodes=5 mode=sync acks=2 client=1 latency=5ms seed=1
    lines:
      - line: link n1 n2 latency=20ms both=true
      - line: link n1 n3 latency=60ms both=true
      - line: link n1 n4 latency=150ms both=true
      - line: link n1 n5 latency=300ms both=true
      - line: run 1s
      - line: command c1 put key=x value=a
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
          - kind: latency
            simulator: 130ms
            real: [140ms, 145ms, 155ms, 149ms, 137ms]
            verdict: agrees
      - line: run 2s
      - line: crash n2
      - line: command c1 put key=x value=b
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
          - kind: latency
            simulator: 310ms
            real: [337ms, 323ms, 315ms, 312ms, 326ms]
            verdict: agrees
      - line: run 1s
      - line: expect acknowledged c1 = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
