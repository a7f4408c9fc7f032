scenario: |
  # Title: A network partition ends calls only at their deadline
  # gRPC has no keepalive by default, so a call across a partition waits for its deadline and is not retried. A second call begins just
  # before the partition heals.
  cluster rpc service=1 deadline=3s tries=3 takes=10ms latency=10ms seed=1
  run 500ms
  cut c1 n1 both=true
  command c1 get
  run 3500ms
  expect attempts = 1
  expect arrived n1 = 0
  heal
  run 5s
  cut c1 n1 both=true
  command c1 get
  run 500ms
  heal
  run 4s
  expect open c1 = 0
program: grpc-go 1.83.2
runs: 5
scale: 1
lag: 243ms
branches:
  - name: main
    cluster: cluster rpc service=1 deadline=3s tries=3 takes=10ms latency=10ms seed=1
    lines:
      - line: run 500ms
      - line: cut c1 n1 both=true
      - line: command c1 get
        compared:
          - kind: result
            simulator: deadline-exceeded
            real: [deadline-exceeded, deadline-exceeded, deadline-exceeded, deadline-exceeded, deadline-exceeded]
            verdict: agrees
          - kind: latency
            simulator: 3s
            real: [3.07s, 3.02s, 3.06s, 3.1s, 3.03s]
            verdict: agrees
      - line: run 3500ms
      - line: expect attempts = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect arrived n1 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: heal
      - line: run 5s
      - line: cut c1 n1 both=true
      - line: command c1 get
        compared:
          - kind: result
            simulator: ok
            real: [ok, ok, ok, ok, ok]
            verdict: agrees
          - kind: latency
            simulator: 690ms
            real: [1.03s, 1.12s, 1.22s, 692ms, 722ms]
            verdict: agrees
      - line: run 500ms
      - line: heal
      - line: run 4s
      - line: expect open c1 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
