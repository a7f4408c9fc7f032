program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 21ms
branches:
  - name: main
    cluster: cluster replication apply=50ms seed=1
    lines:
      - line: command c1 put key=x value=new
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
      - line: run until=acknowledged
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: command c1 get key=x at=n2
        compared:
          - kind: result
            simulator: value
            real: [value, value, value, value, value]
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [30ms, 27ms, 32ms, 24ms, 36ms]
            verdict: agrees
      - line: run until=acknowledged op=get
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 24ms
            real: [30ms, 28ms, 32ms, 27ms, 37ms]
            verdict: agrees
      - line: expect saw c1 x ""
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect missed-own c1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: run 100ms
      - line: expect has n2 x new
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect stale-reads = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect violations read-your-writes = 1
        compared:
          - kind: expectation
            simulator: "1"
            verdict: unobserved
