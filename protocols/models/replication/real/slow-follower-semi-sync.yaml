program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 10
lag: 48ms
branches:
  - name: main
    cluster: cluster replication mode=semi-sync latency=5ms seed=1
    lines:
      - line: link n1 n3 latency=200ms both=true
      - line: load c1 put key=x value=v% think=10ms count=10
      - line: run 5s
      - line: expect p99 op=put = 20ms
        compared:
          - kind: expectation
            simulator: 20ms
            real: [29ms, 25ms, 23ms, 28ms, 26ms]
            verdict: agrees
