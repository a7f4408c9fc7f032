scenario: |
  # Title: A crash fails a call at once, and a silent crash at its deadline
  # The backend crashes during a call, and the reset connection returns UNAVAILABLE. Then n1 loses power, and only the deadline ends the call.
  cluster rpc service=2 deadline=3s takes=400ms latency=10ms seed=1
  run 500ms
  command c1 get
  run 600ms
  crash n2
  run 900ms
  expect open c1 = 0
  command c1 get
  run 200ms
  crash n1 silent=true
  run 2s
  expect open c1 = 1
  run 2s
  expect open c1 = 0
  expect acknowledged c1 = 0
program: grpc-go 1.83.2
runs: 5
scale: 1
lag: 75ms
branches:
  - name: main
    cluster: cluster rpc service=2 deadline=3s takes=400ms latency=10ms seed=1
    lines:
      - line: run 500ms
      - line: command c1 get
        compared:
          - kind: result
            simulator: unavailable
            real: [unavailable, unavailable, unavailable, unavailable, unavailable]
            verdict: agrees
          - kind: latency
            simulator: 620ms
            real: [777ms, 657ms, 693ms, 660ms, 761ms]
            verdict: agrees
      - line: run 600ms
      - line: crash n2
      - line: run 900ms
      - line: expect open c1 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: command c1 get
        compared:
          - kind: result
            simulator: deadline-exceeded
            real: [deadline-exceeded, deadline-exceeded, deadline-exceeded, deadline-exceeded, deadline-exceeded]
            verdict: agrees
          - kind: latency
            simulator: 3s
            real: [3.04s, 3s, 3.01s, 3.03s, 3.06s]
            verdict: agrees
      - line: run 200ms
      - line: crash n1 silent=true
      - line: run 2s
      - line: expect open c1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: run 2s
      - line: expect open c1 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: expect acknowledged c1 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
