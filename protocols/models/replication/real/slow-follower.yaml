program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 21ms
branches:
  - name: main
    cluster: cluster replication latency=5ms seed=1
    lines:
      - line: link n1 n3 latency=200ms both=true
      - line: load c1 put key=x value=v% think=10ms count=10
      - line: run 100ms
      - line: expect lag n3 >= 4
        compared:
          - kind: expectation
            simulator: "5"
            real: ["5", "5", "4", "4", "5"]
            verdict: agrees
      - line: run 2s
      - line: expect p99 op=put = 10ms
        compared:
          - kind: expectation
            simulator: 10ms
            real: [20ms, 13ms, 25ms, 22ms, 12ms]
            verdict: agrees
