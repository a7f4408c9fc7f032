program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 34ms
branches:
  - name: main
    cluster: cluster replication latency=5ms seed=1
    lines:
      - line: link n1 n3 latency=300ms
      - line: command c1 put key=x value=new
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
      - line: run 50ms
      - line: command c2 get key=x at=n2
        compared:
          - kind: result
            simulator: value value=new
            real: [value value=new, value value=new, value value=new, value value=new, value value=new]
            verdict: agrees
          - kind: latency
            simulator: 10ms
            real: [17ms, 19ms, 18ms, 12ms, 15ms]
            verdict: agrees
      - line: run until=acknowledged c2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 10ms
            real: [23ms, 24ms, 21ms, 12ms, 19ms]
            verdict: agrees
      - line: command c2 get key=x at=n3
        compared:
          - kind: result
            simulator: value
            real: [value, value, value, value, value]
            verdict: agrees
          - kind: latency
            simulator: 10ms
            real: [13ms, 11ms, 13ms, 17ms, 14ms]
            verdict: agrees
      - line: run 100ms
      - line: expect saw c2 x new
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect went-back c2 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect violations monotonic-reads = 1
        compared:
          - kind: expectation
            simulator: "1"
            verdict: unobserved
