scenario: |
  # Title: A call after a long outage and a long silence
  # Two calls find the service down, and the client then makes none for 6.7 s. Its next call comes just after the service has restarted.
  cluster rpc service=1 takes=10ms latency=50ms seed=1
  run 500ms
  crash n1
  run 500ms
  load c1 get every=150ms count=2
  run 6900ms
  restart n1
  run 100ms
  command c1 get
  run 5s
  command c1 get
  run 500ms
  expect open c1 = 0
  expect attempts = 4
program: grpc-go 1.83.2
runs: 5
scale: 1
lag: 51ms
branches:
  - name: main
    cluster: cluster rpc service=1 takes=10ms latency=50ms seed=1
    lines:
      - line: run 500ms
      - line: crash n1
      - line: run 500ms
      - line: load c1 get every=150ms count=2
      - line: run 6900ms
        compared:
          - kind: time
            subject: attempts stops changing
            simulator: 300ms
            real: [354ms, 339ms, 339ms, 374ms, 422ms]
            verdict: agrees
      - line: restart n1
      - line: run 100ms
      - line: command c1 get
        compared:
          - kind: result
            simulator: ok
            real: [unavailable, unavailable, unavailable, unavailable, unavailable]
            verdict: differs
            reason: "gRPC keeps trying to connect in the background, so its backoff grows even without calls. In the model, only a call makes a connection attempt, and the one backoff has long ended."
          - kind: latency
            simulator: 110ms
            real: [10ms, 2ms, 1ms, 1ms, 1ms]
            verdict: differs
            reason: "gRPC keeps trying to connect in the background, so its backoff grows even without calls. In the model, only a call makes a connection attempt, and the one backoff has long ended."
      - line: run 5s
      - line: command c1 get
        compared:
          - kind: result
            simulator: ok
            real: [ok, ok, ok, ok, ok]
            verdict: agrees
          - kind: latency
            simulator: 110ms
            real: [129ms, 170ms, 171ms, 167ms, 207ms]
            verdict: agrees
      - line: run 500ms
      - line: expect open c1 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: expect attempts = 4
        compared:
          - kind: expectation
            simulator: "4"
            real: ["4", "4", "4", "4", "4"]
            verdict: agrees
