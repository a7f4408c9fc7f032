scenario: |
  # Title: The retry budget limits retries when half the calls fail
  # The service fails half its calls during a traffic spike. The client spends its retry tokens, so 200 calls need few extra attempts.
  cluster rpc service=1 deadline=1s tries=3 max-tokens=10 workers=20 takes=10ms latency=2ms seed=1
  chapter "Fail half the calls"
  command n1 fail share=50%
  run 200ms
  chapter "Spike the traffic"
  load c1 get every=exp(15ms) count=200
  run 4500ms
  expect attempts >= 202
  expect attempts <= 220
  expect success c1 >= 35%
  expect success c1 <= 65%
program: grpc-go 1.83.2
runs: 5
scale: 5
lag: 198ms
branches:
  - name: main
    cluster: cluster rpc service=1 deadline=1s tries=3 max-tokens=10 workers=20 takes=10ms latency=2ms seed=1
    lines:
      - line: chapter "Fail half the calls"
      - line: command n1 fail share=50%
        compared:
          - kind: result
            simulator: ok
            real: [ok, ok, ok, ok, ok]
            verdict: agrees
      - line: run 200ms
      - line: chapter "Spike the traffic"
      - line: load c1 get every=exp(15ms) count=200
      - line: run 4500ms
        compared:
          - kind: time
            subject: attempts stops changing
            simulator: 3.1s
            real: [2.84s, 3.08s, 2.99s, 3.01s, 3.19s]
            verdict: agrees
      - line: expect attempts >= 202
        compared:
          - kind: expectation
            simulator: "205"
            real: ["205", "204", "205", "205", "205"]
            verdict: agrees
      - line: expect attempts <= 220
        compared:
          - kind: expectation
            simulator: "205"
            real: ["205", "204", "205", "205", "205"]
            verdict: agrees
      - line: expect success c1 >= 35%
        compared:
          - kind: expectation
            simulator: 50%
            real: [47.5%, 52%, 53%, 50%, 49%]
            verdict: agrees
      - line: expect success c1 <= 65%
        compared:
          - kind: expectation
            simulator: 50%
            real: [47.5%, 52%, 53%, 50%, 49%]
            verdict: agrees
