scenario: |
  # Title: A call just after one refused connection
  # An idle client's service crashes. One call finds it down, and the next comes just after it has restarted.
  cluster rpc service=1 takes=10ms latency=50ms seed=1
  run 500ms
  crash n1
  run 500ms
  command c1 get
  run 200ms
  restart n1
  command c1 get
  run 2s
  command c1 get
  run 500ms
  expect open c1 = 0
program: grpc-go 1.83.2
runs: 5
scale: 1
lag: 65ms
branches:
  - name: main
    cluster: cluster rpc service=1 takes=10ms latency=50ms seed=1
    lines:
      - line: run 500ms
      - line: crash n1
      - line: run 500ms
      - line: command c1 get
        compared:
          - kind: result
            simulator: unavailable
            real: [unavailable, unavailable, unavailable, unavailable, unavailable]
            verdict: agrees
          - kind: latency
            simulator: 100ms
            real: [128ms, 123ms, 130ms, 116ms, 128ms]
            verdict: agrees
      - line: run 200ms
      - line: restart n1
      - line: command c1 get
        compared:
          - kind: result
            simulator: unavailable
            real: [unavailable, unavailable, unavailable, unavailable, unavailable]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [13ms, 1ms, 7ms, 17ms, 37ms]
            verdict: agrees
      - line: run 2s
      - line: command c1 get
        compared:
          - kind: result
            simulator: ok
            real: [ok, ok, ok, ok, ok]
            verdict: agrees
          - kind: latency
            simulator: 110ms
            real: [157ms, 137ms, 185ms, 172ms, 132ms]
            verdict: agrees
      - line: run 500ms
      - line: expect open c1 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
