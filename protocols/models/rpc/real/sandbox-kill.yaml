scenario: |
  # Title: Calls fail fast while the backend is down
  # The backend crashes and restarts 4 s later. Calls fail with UNAVAILABLE long before their deadline, and succeed once n1 has reconnected.
  cluster rpc service=2 deadline=1s tries=3 max-tokens=10 workers=2 takes=50ms..70ms latency=2ms seed=1
  load c1 get every=100ms
  run 2s
  chapter "Kill the backend"
  crash n2
  run 4s
  expect success c1 since=2100ms = 0%
  expect p50 c1 since=4000ms until=5500ms <= 500ms
  chapter "Repair everything"
  restart n2
  run 8s
  expect success c1 since=12500ms until=13500ms = 100%
program: grpc-go 1.83.2
runs: 5
scale: 1
lag: 207ms
branches:
  - name: main
    cluster: cluster rpc service=2 deadline=1s tries=3 max-tokens=10 workers=2 takes=50ms..70ms latency=2ms seed=1
    lines:
      - line: load c1 get every=100ms
      - line: run 2s
      - line: chapter "Kill the backend"
      - line: crash n2
      - line: run 4s
      - line: expect success c1 since=2100ms = 0%
        compared:
          - kind: expectation
            simulator: 0%
            real: [0%, 0%, 0%, 0%, 0%]
            verdict: agrees
      - line: expect p50 c1 since=4000ms until=5500ms <= 500ms
        compared:
          - kind: expectation
            simulator: 63ms
            real: [154ms, 135ms, 145ms, 181ms, 160ms]
            verdict: agrees
      - line: chapter "Repair everything"
      - line: restart n2
      - line: run 8s
      - line: expect success c1 since=12500ms until=13500ms = 100%
        compared:
          - kind: expectation
            simulator: 100%
            real: [100%, 100%, 100%, 100%, 100%]
            verdict: agrees
