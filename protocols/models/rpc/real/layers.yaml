program: grpc-go 1.83.2
runs: 5
scale: 1
lag: 83ms
branches:
  - name: main
    cluster: cluster rpc service=3 tries=4 latency=1ms seed=1
    lines:
      - line: command n3 fail share=100%
        compared:
          - kind: result
            simulator: ok
            real: [ok, ok, ok, ok, ok]
            verdict: agrees
      - line: command c1 get
        compared:
          - kind: result
            simulator: unavailable
            real: [unavailable, unavailable, unavailable, unavailable, unavailable]
            verdict: agrees
      - line: run until=idle
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect arrived n1 = 4
        compared:
          - kind: expectation
            simulator: "4"
            real: ["4", "4", "4", "4", "4"]
            verdict: agrees
      - line: expect arrived n2 = 16
        compared:
          - kind: expectation
            simulator: "16"
            real: ["16", "16", "16", "16", "16"]
            verdict: agrees
      - line: expect arrived n3 = 64
        compared:
          - kind: expectation
            simulator: "64"
            real: ["64", "64", "64", "64", "64"]
            verdict: agrees
