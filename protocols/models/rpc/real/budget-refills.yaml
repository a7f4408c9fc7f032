scenario: |
  # Title: Successes refill the retry budget
  # Failures spend all 4 retry tokens, and each success restores half a token. After 6 successes a failed call is still not retried.
  # After 3 more it is retried once.
  cluster rpc service=1 tries=3 max-tokens=4 token-ratio=50% takes=10ms latency=50ms seed=1
  command n1 fail share=100%
  run 200ms
  load c1 get every=500ms count=4
  run 3s
  expect attempts = 5
  command n1 fail share=0%
  load c1 get every=100ms count=6
  run 900ms
  command n1 fail share=100%
  run 200ms
  command c1 get
  run 900ms
  expect attempts = 12
  command n1 fail share=0%
  load c1 get every=100ms count=3
  run 900ms
  command n1 fail share=100%
  run 200ms
  command c1 get
  run 900ms
  expect attempts = 17
program: grpc-go 1.83.2
runs: 5
scale: 3
lag: 116ms
branches:
  - name: main
    cluster: cluster rpc service=1 tries=3 max-tokens=4 token-ratio=50% takes=10ms latency=50ms seed=1
    lines:
      - line: command n1 fail share=100%
        compared:
          - kind: result
            simulator: ok
            real: [ok, ok, ok, ok, ok]
            verdict: agrees
      - line: run 200ms
      - line: load c1 get every=500ms count=4
      - line: run 3s
        compared:
          - kind: time
            subject: attempts stops changing
            simulator: 2s
            real: [2.02s, 2.04s, 2.03s, 2.04s, 2.02s]
            verdict: agrees
      - line: expect attempts = 5
        compared:
          - kind: expectation
            simulator: "5"
            real: ["5", "5", "5", "5", "5"]
            verdict: agrees
      - line: command n1 fail
        compared:
          - kind: result
            simulator: ok
            real: [ok, ok, ok, ok, ok]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [7ms, 2ms, 11ms, 3ms, 5ms]
            verdict: agrees
      - line: load c1 get every=100ms count=6
      - line: run 900ms
      - line: command n1 fail share=100%
        compared:
          - kind: result
            simulator: ok
            real: [ok, ok, ok, ok, ok]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [3ms, 8ms, 7ms, 1ms, 10ms]
            verdict: agrees
      - line: run 200ms
      - line: command c1 get
        compared:
          - kind: result
            simulator: unavailable
            real: [unavailable, unavailable, unavailable, unavailable, unavailable]
            verdict: agrees
          - kind: latency
            simulator: 100ms
            real: [111ms, 124ms, 116ms, 109ms, 121ms]
            verdict: agrees
      - line: run 900ms
      - line: expect attempts = 12
        compared:
          - kind: expectation
            simulator: "12"
            real: ["12", "12", "12", "12", "12"]
            verdict: agrees
      - line: command n1 fail
        compared:
          - kind: result
            simulator: ok
            real: [ok, ok, ok, ok, ok]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [11ms, 5ms, 7ms, 1ms, 6ms]
            verdict: agrees
      - line: load c1 get every=100ms count=3
      - line: run 900ms
      - line: command n1 fail share=100%
        compared:
          - kind: result
            simulator: ok
            real: [ok, ok, ok, ok, ok]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [3ms, 2ms, 4ms, 1ms, 8ms]
            verdict: agrees
      - line: run 200ms
      - line: command c1 get
        compared:
          - kind: result
            simulator: unavailable
            real: [unavailable, unavailable, unavailable, unavailable, unavailable]
            verdict: agrees
          - kind: latency
            simulator: 281ms
            real: [330ms, 347ms, 336ms, 312ms, 326ms]
            verdict: agrees
      - line: run 900ms
      - line: expect attempts = 17
        compared:
          - kind: expectation
            simulator: "17"
            real: ["17", "17", "17", "17", "17"]
            verdict: agrees
