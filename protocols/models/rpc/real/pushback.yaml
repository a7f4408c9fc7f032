scenario: |
  # Title: Server pushback delays or forbids retries
  # A pushback of 1 s replaces the 100 ms backoff. A negative pushback forbids retries, and ABORTED is not retryable at all.
  cluster rpc service=1 tries=3 takes=10ms latency=50ms seed=1
  command n1 fail share=100% as=RESOURCE_EXHAUSTED pushback=1s
  run 500ms
  command c1 get
  run 3s
  expect attempts = 3
  command n1 fail share=100% pushback=-1ms
  run 500ms
  command c1 get
  run 900ms
  expect attempts = 4
  command n1 fail share=100% as=ABORTED
  run 500ms
  command c1 get
  run 900ms
  expect attempts = 5
program: grpc-go 1.83.2
runs: 5
scale: 2
lag: 161ms
branches:
  - name: main
    cluster: cluster rpc service=1 tries=3 takes=10ms latency=50ms seed=1
    lines:
      - line: command n1 fail share=100% as=RESOURCE_EXHAUSTED pushback=1s
        compared:
          - kind: result
            simulator: ok
            real: [ok, ok, ok, ok, ok]
            verdict: agrees
      - line: run 500ms
      - line: command c1 get
        compared:
          - kind: result
            simulator: resource-exhausted
            real: [resource-exhausted, resource-exhausted, resource-exhausted, resource-exhausted, resource-exhausted]
            verdict: agrees
          - kind: latency
            simulator: 2.3s
            real: [2.36s, 2.36s, 2.37s, 2.42s, 2.42s]
            verdict: agrees
      - line: run 3s
        compared:
          - kind: time
            subject: attempts stops changing
            simulator: 2.2s
            real: [2.3s, 2.26s, 2.21s, 2.29s, 2.26s]
            verdict: agrees
      - line: expect attempts = 3
        compared:
          - kind: expectation
            simulator: "3"
            real: ["3", "3", "3", "3", "3"]
            verdict: agrees
      - line: command n1 fail share=100% pushback=-1ms
        compared:
          - kind: result
            simulator: ok
            real: [ok, ok, ok, ok, ok]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [13ms, 5ms, 9ms, 13ms, 30ms]
            verdict: agrees
      - line: run 500ms
      - line: command c1 get
        compared:
          - kind: result
            simulator: unavailable
            real: [unavailable, unavailable, unavailable, unavailable, unavailable]
            verdict: agrees
          - kind: latency
            simulator: 100ms
            real: [134ms, 118ms, 114ms, 114ms, 156ms]
            verdict: agrees
      - line: run 900ms
      - line: expect attempts = 4
        compared:
          - kind: expectation
            simulator: "4"
            real: ["4", "4", "4", "4", "4"]
            verdict: agrees
      - line: command n1 fail share=100% as=ABORTED
        compared:
          - kind: result
            simulator: ok
            real: [ok, ok, ok, ok, ok]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [4ms, 7ms, 16ms, 10ms, 15ms]
            verdict: agrees
      - line: run 500ms
      - line: command c1 get
        compared:
          - kind: result
            simulator: aborted
            real: [aborted, aborted, aborted, aborted, aborted]
            verdict: agrees
          - kind: latency
            simulator: 100ms
            real: [134ms, 122ms, 121ms, 124ms, 145ms]
            verdict: agrees
      - line: run 900ms
      - line: expect attempts = 5
        compared:
          - kind: expectation
            simulator: "5"
            real: ["5", "5", "5", "5", "5"]
            verdict: agrees
