program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 67ms
branches:
  - name: main
    cluster: cluster replication mode=sync latency=5ms seed=1
    lines:
      - line: link n1 n3 latency=200ms both=true
      - line: load c1 put key=x value=v% think=10ms count=10
      - line: run 5s
      - line: expect p99 op=put = 410ms
        compared:
          - kind: expectation
            simulator: 410ms
            real: [431ms, 425ms, 431ms, 447ms, 435ms]
            verdict: agrees
