program: grpc-go 1.83.2
runs: 5
scale: 1
lag: 214ms
branches:
  - name: main
    cluster: cluster rpc service=1 tries=3 max-tokens=10 latency=1ms seed=1
    lines:
      - line: command n1 fail share=100%
        compared:
          - kind: result
            simulator: ok
            real: [ok, ok, ok, ok, ok]
            verdict: agrees
      - line: load c1 get every=1s count=10
      - line: run until=idle
        compared:
          - kind: expectation
            simulator: "yes"
            verdict: unobserved
      - line: expect attempts = 13
        compared:
          - kind: expectation
            simulator: "13"
            real: ["13", "13", "13", "13", "13"]
            verdict: agrees
