scenario: |
  # Title: With the default Raft timeouts, replacing a crashed leader takes about 10 s
  # Until the followers' heartbeat timeouts expire, they forward lookups to the dead leader, which fails immediately.
  cluster consul server=3 instance=1 caller=1 seed=1
  run 2m
  crash n2
  run 1s
  command c1 lookup /service-b/instances
  run until=leader limit=30s
  run 900ms
  command c1 lookup /service-b/instances
  run 900ms
  expect acknowledged c1 = 1
program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 46ms
branches:
  - name: main
    cluster: cluster consul server=3 instance=1 caller=1 seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: crash n2
      - line: run 1s
      - line: command c1 lookup /service-b/instances
        compared:
          - kind: result
            simulator: refused
            real: [refused, refused, refused, refused, refused]
            verdict: agrees
          - kind: latency
            simulator: 45ms
            real: [431ms, 42ms, 246ms, 495ms, 197ms]
            verdict: agrees
      - line: run until=leader limit=30s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 13.3s
            real: [13s, 15.7s, 13.4s, 14.7s, 10.4s]
            verdict: agrees
      - line: run 900ms
      - line: command c1 lookup /service-b/instances
        compared:
          - kind: result
            simulator: found at=10.0.0.1:8080
            real: ['found at=10.0.0.1:8080', 'found at=10.0.0.1:8080', 'found at=10.0.0.1:8080', 'found at=10.0.0.1:8080', 'found at=10.0.0.1:8080']
            verdict: agrees
          - kind: latency
            simulator: 18ms
            real: [57ms, 76ms, 44ms, 69ms, 38ms]
            verdict: agrees
      - line: run 900ms
      - line: expect acknowledged c1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
