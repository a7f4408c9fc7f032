program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 50ms
branches:
  - name: main
    cluster: cluster replication mode=sync client=1 latency=1ms seed=1
    lines:
      - line: region ireland n1 c1
      - line: region virginia n2
      - line: region tokyo n3
      - line: link ireland virginia latency=40ms both=true
      - line: link ireland tokyo latency=100ms both=true
      - line: link virginia tokyo latency=70ms both=true
      - line: load c1 put key=x value=v% think=10ms count=10
      - line: run 5s
      - line: expect p50 op=put = 202ms
        compared:
          - kind: expectation
            simulator: 202ms
            real: [212ms, 210ms, 209ms, 209ms, 209ms]
            verdict: agrees
