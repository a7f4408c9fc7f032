program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 34ms
branches:
  - name: main
    cluster: cluster consul server=3 instance=2 caller=1 seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: command c1 lookup /service-b/instances
        compared:
          - kind: result
            simulator: found at=10.0.0.1:8080,10.0.0.2:8080
            real: ['found at=10.0.0.1:8080,10.0.0.2:8080', 'found at=10.0.0.1:8080,10.0.0.2:8080', 'found at=10.0.0.1:8080,10.0.0.2:8080', 'found at=10.0.0.1:8080,10.0.0.2:8080', 'found at=10.0.0.1:8080,10.0.0.2:8080']
            verdict: agrees
          - kind: latency
            simulator: 41ms
            real: [61ms, 33ms, 65ms, 33ms, 30ms]
            verdict: agrees
      - line: run 1m
        shortened: 30s
      - line: expect saw c1 /service-b/instances 10.0.0.1:8080
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect saw c1 /service-b/instances 10.0.0.2:8080
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
