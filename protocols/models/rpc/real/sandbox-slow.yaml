scenario: |
  # Title: A slow backend exceeds the deadline
  # Two services take 300 ms each. At 40% speed the backend needs 750 ms, so every call ends at its 1 s deadline, without a retry.
  cluster rpc service=2 deadline=1s tries=3 workers=20 takes=300ms latency=2ms seed=1
  load c1 get every=200ms
  run 2s
  chapter "Slow the backend"
  slow n2 speed=40%
  run 4s
  expect success c1 until=1100ms = 100%
  expect success c1 since=2000ms until=4800ms = 0%
  expect p50 c1 since=2000ms until=4800ms = 1s
  expect extra = 0
program: grpc-go 1.83.2
runs: 5
scale: 2
lag: 132ms
branches:
  - name: main
    cluster: cluster rpc service=2 deadline=1s tries=3 workers=20 takes=300ms latency=2ms seed=1
    lines:
      - line: load c1 get every=200ms
      - line: run 2s
      - line: chapter "Slow the backend"
      - line: slow n2 speed=40%
      - line: run 4s
      - line: expect success c1 until=1100ms = 100%
        compared:
          - kind: expectation
            simulator: 100%
            real: [100%, 100%, 100%, 100%, 100%]
            verdict: agrees
      - line: expect success c1 since=2000ms until=4800ms = 0%
        compared:
          - kind: expectation
            simulator: 0%
            real: [0%, 0%, 0%, 0%, 0%]
            verdict: agrees
      - line: expect p50 c1 since=2000ms until=4800ms = 1s
        compared:
          - kind: expectation
            simulator: 1s
            real: [1.01s, 1.01s, 1.01s, 1.02s, 1.01s]
            verdict: agrees
      - line: expect extra = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
