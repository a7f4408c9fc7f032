scenario: |
  # Title: Calls to a paused backend exceed their deadline
  # The backend pauses for 3 s. Its connection stays open, so calls wait for their 1 s deadline and are not retried.
  cluster rpc service=2 deadline=1s tries=3 max-tokens=10 workers=2 takes=50ms..70ms latency=2ms seed=1
  load c1 get every=100ms
  run 2s
  chapter "Pause the backend"
  pause n2 for=3s
  run 7s
  expect success c1 since=2000ms until=3800ms = 0%
  expect p50 c1 since=2000ms until=3800ms = 1s
  expect success c1 since=6000ms until=8000ms = 100%
  expect extra = 0
program: grpc-go 1.83.2
runs: 5
scale: 2
lag: 219ms
branches:
  - name: main
    cluster: cluster rpc service=2 deadline=1s tries=3 max-tokens=10 workers=2 takes=50ms..70ms latency=2ms seed=1
    lines:
      - line: load c1 get every=100ms
      - line: run 2s
      - line: chapter "Pause the backend"
      - line: pause n2 for=3s
      - line: run 7s
      - line: expect success c1 since=2000ms until=3800ms = 0%
        compared:
          - kind: expectation
            simulator: 0%
            real: [0%, 0%, 0%, 0%, 0%]
            verdict: agrees
      - line: expect p50 c1 since=2000ms until=3800ms = 1s
        compared:
          - kind: expectation
            simulator: 1s
            real: [1.01s, 1.01s, 1.01s, 1.02s, 1.01s]
            verdict: agrees
      - line: expect success c1 since=6000ms until=8000ms = 100%
        compared:
          - kind: expectation
            simulator: 100%
            real: [100%, 100%, 100%, 100%, 100%]
            verdict: agrees
      - line: expect extra = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
