program: grpc-go 1.83.2
runs: 5
scale: 1
lag: 146ms
branches:
  - name: main
    cluster: cluster rpc service=3 deadline=1s takes=600ms latency=10ms seed=1
    lines:
      - line: command c1 get
        compared:
          - kind: result
            simulator: deadline-exceeded
            real: [deadline-exceeded, deadline-exceeded, deadline-exceeded, deadline-exceeded, deadline-exceeded]
            verdict: agrees
      - line: run 1200ms
      - line: expect open c1 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: run 3s
      - line: expect wasted = 0
        compared:
          - kind: expectation
            simulator: "0"
            verdict: unobserved
      - line: expect arrived n3 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
