program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 1
lag: 173ms
branches:
  - name: main
    cluster: cluster etcd instance=2 caller=1 seed=1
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
            simulator: 66ms
            real: [183ms, 85ms, 121ms, 195ms, 101ms]
            verdict: agrees
      - line: run 3m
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
      - line: expect missed c1 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: expect revision = 3
        compared:
          - kind: expectation
            simulator: "3"
            real: ["3", "3", "3", "3", "3"]
            verdict: agrees
