scenario: |
  # Title: A channel backs off after a refused connection
  # The service is down for 6.5 s. Calls keep failing after it restarts, until the channel's next connection attempt, about 9 s after the crash.
  cluster rpc service=1 takes=10ms latency=5ms seed=1
  load c1 get every=50ms
  run 1s
  crash n1
  run 6500ms
  restart n1
  run until=arrived n1 limit=10s
  run 900ms
  expect success c1 since=1100ms until=8000ms = 0%
program: grpc-go 1.83.2
runs: 5
scale: 1
lag: 199ms
branches:
  - name: main
    cluster: cluster rpc service=1 takes=10ms latency=5ms seed=1
    lines:
      - line: load c1 get every=50ms
      - line: run 1s
      - line: crash n1
      - line: run 6500ms
      - line: restart n1
      - line: run until=arrived n1 limit=10s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 3.36s
            real: [2.12s, 2.2s, 3.22s, 2.72s, 2.93s]
            verdict: agrees
      - line: run 900ms
      - line: expect success c1 since=1100ms until=8000ms = 0%
        compared:
          - kind: expectation
            simulator: 0%
            real: [0%, 0%, 0%, 0%, 0%]
            verdict: agrees
