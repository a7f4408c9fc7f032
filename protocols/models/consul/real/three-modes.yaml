program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 60ms
branches:
  - name: main
    cluster: cluster consul server=3 instance=3 caller=1 consistency=stale seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: partition n1 i1 c1 | n2 n3 i2 i3
      - line: run 1m
      - line: command c1 lookup /service-b/instances
        compared:
          - kind: result
            simulator: found at=10.0.0.1:8080,10.0.0.2:8080,10.0.0.3:8080
            real: ['found at=10.0.0.1:8080,10.0.0.2:8080,10.0.0.3:8080', 'found at=10.0.0.1:8080,10.0.0.2:8080,10.0.0.3:8080', 'found at=10.0.0.1:8080,10.0.0.2:8080,10.0.0.3:8080', 'found at=10.0.0.1:8080,10.0.0.2:8080,10.0.0.3:8080', 'found at=10.0.0.1:8080,10.0.0.2:8080,10.0.0.3:8080']
            verdict: agrees
          - kind: latency
            simulator: 24ms
            real: [112ms, 116ms, 52ms, 130ms, 221ms]
            verdict: agrees
      - line: run 1s
      - line: expect acknowledged c1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect saw c1 /service-b/instances 10.0.0.3:8080
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: set consistency=default
      - line: command c1 lookup /service-b/instances
        compared:
          - kind: result
            simulator: refused
            real: [refused, refused, refused, refused, refused]
            verdict: agrees
          - kind: latency
            simulator: 7.02s
            real: [7.16s, 7.25s, 7.1s, 7.13s, 7.15s]
            verdict: agrees
      - line: set consistency=consistent
      - line: command c1 lookup /service-b/instances
        compared:
          - kind: result
            simulator: refused
            real: [refused, refused, refused, refused, refused]
            verdict: agrees
          - kind: latency
            simulator: 7.02s
            real: [7.42s, 7.38s, 7.08s, 7.2s, 7.23s]
            verdict: agrees
      - line: run 10s
      - line: expect acknowledged c1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect open c1 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
