program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 55ms
branches:
  - name: main
    cluster: cluster consul server=3 instance=3 caller=2 seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: pause n2
      - line: crash i3
      - line: run 1s
      - line: command c2 lookup /service-b/instances
        compared:
          - kind: result
            simulator: found at=10.0.0.1:8080,10.0.0.2:8080,10.0.0.3:8080
            real: ['found at=10.0.0.1:8080,10.0.0.2:8080', 'found at=10.0.0.1:8080,10.0.0.2:8080,10.0.0.3:8080', 'found at=10.0.0.1:8080,10.0.0.2:8080', 'found at=10.0.0.1:8080,10.0.0.2:8080', 'found at=10.0.0.1:8080,10.0.0.2:8080,10.0.0.3:8080']
            verdict: differs
            reason: The stale read happened in two of five real runs. It depends on whether the resumed server handles the waiting lookup before it learns of the new leader; the scenario shows the order in which it does.
          - kind: latency
            simulator: 13s
            real: [13.2s, 13.1s, 13.2s, 13.3s, 13.1s]
            verdict: agrees
      - line: run 13s
      - line: resume n2
      - line: run 10s
      - line: expect saw c2 /service-b/instances 10.0.0.3:8080
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["no", "yes", "no", "no", "yes"]
            verdict: differs
            reason: The stale read happened in two of five real runs. It depends on whether the resumed server handles the waiting lookup before it learns of the new leader; the scenario shows the order in which it does.
