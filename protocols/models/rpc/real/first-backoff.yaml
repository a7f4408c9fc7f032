scenario: |
  # Title: The first connection backoff lasts 1 s
  # A busy client's service is down for only 200 ms, but calls fail without being sent until the backoff ends.
  cluster rpc service=1 takes=10ms latency=5ms seed=1
  load c1 get every=20ms count=150
  run 500ms
  crash n1
  run 200ms
  restart n1
  run until=arrived n1 limit=5s
  run 2s
  expect success c1 since=700ms until=1200ms = 0%
  expect success c1 since=2200ms = 100%
program: grpc-go 1.83.2
runs: 5
scale: 1
lag: 221ms
branches:
  - name: main
    cluster: cluster rpc service=1 takes=10ms latency=5ms seed=1
    lines:
      - line: load c1 get every=20ms count=150
      - line: run 500ms
      - line: crash n1
      - line: run 200ms
      - line: restart n1
      - line: run until=arrived n1 limit=5s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 925ms
            real: [939ms, 935ms, 737ms, 753ms, 1.12s]
            verdict: agrees
      - line: run 2s
      - line: expect success c1 since=700ms until=1200ms = 0%
        compared:
          - kind: expectation
            simulator: 0%
            real: [0%, 0%, 0%, 0%, 0%]
            verdict: agrees
      - line: expect success c1 since=2200ms = 100%
        compared:
          - kind: expectation
            simulator: 100%
            real: [100%, 100%, 100%, 100%, 100%]
            verdict: agrees
