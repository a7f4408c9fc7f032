scenario: |
  # Title: One deadline covers all attempts
  # Every attempt fails. The 1 s deadline expires during the third backoff, so the call ends after three of its five attempts.
  cluster rpc service=1 deadline=1s tries=5 backoff=200ms..2s takes=10ms latency=10ms seed=1
  command n1 fail share=100%
  run 500ms
  command c1 get
  run 4s
  expect attempts = 3
  expect arrived n1 = 3
program: grpc-go 1.83.2
runs: 5
scale: 4
lag: 244ms
branches:
  - name: main
    cluster: cluster rpc service=1 deadline=1s tries=5 backoff=200ms..2s takes=10ms latency=10ms seed=1
    lines:
      - line: command n1 fail share=100%
        compared:
          - kind: result
            simulator: ok
            real: [ok, ok, ok, ok, ok]
            verdict: agrees
      - line: run 500ms
      - line: command c1 get
        compared:
          - kind: result
            simulator: deadline-exceeded
            real: [deadline-exceeded, deadline-exceeded, deadline-exceeded, deadline-exceeded, deadline-exceeded]
            verdict: agrees
          - kind: latency
            simulator: 1s
            real: [1.03s, 1.01s, 1.01s, 1.02s, 1.02s]
            verdict: agrees
      - line: run 4s
        compared:
          - kind: time
            subject: attempts stops changing
            simulator: 582ms
            real: [767ms, 774ms, 698ms, 689ms, 697ms]
            verdict: agrees
          - kind: time
            subject: arrived n1 stops changing
            simulator: 592ms
            real: [767ms, 774ms, 698ms, 689ms, 697ms]
            verdict: agrees
      - line: expect attempts = 3
        compared:
          - kind: expectation
            simulator: "3"
            real: ["3", "3", "3", "3", "3"]
            verdict: agrees
      - line: expect arrived n1 = 3
        compared:
          - kind: expectation
            simulator: "3"
            real: ["3", "3", "3", "3", "3"]
            verdict: agrees
