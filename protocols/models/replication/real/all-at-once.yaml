program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 27ms
branches:
  - name: main
    cluster: cluster replication nodes=5 mode=sync latency=10ms seed=1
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
      - line: expect messages kind=Append = 4
        compared:
          - kind: expectation
            simulator: "4"
            verdict: unobserved
      - line: expect p50 op=put = 40ms
        compared:
          - kind: expectation
            simulator: 40ms
            real: [57ms, 42ms, 46ms, 51ms, 49ms]
            verdict: agrees
      - line: command c2 get key=x at=n5
        compared:
          - kind: result
            simulator: value value=new
            real: [value value=new, value value=new, value value=new, value value=new, value value=new]
            verdict: agrees
          - kind: latency
            simulator: 20ms
            real: [23ms, 28ms, 25ms, 24ms, 22ms]
            verdict: agrees
      - line: run until=acknowledged c2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 20ms
            real: [26ms, 32ms, 28ms, 25ms, 22ms]
            verdict: agrees
      - line: expect saw c2 x new
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
