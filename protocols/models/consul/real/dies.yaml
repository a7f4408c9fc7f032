program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 186ms
branches:
  - name: main
    cluster: cluster consul server=3 instance=3 caller=2 seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: crash i1
      - line: load c1 call every=1s
      - line: run 8m
        shortened: 40.2s
        compared:
          - kind: time
            subject: listed c1 i1 becomes no
            simulator: 6.79s
            real: [5.67s, 5.84s, 8.48s, 5.35s, 8.23s]
            verdict: agrees
          - kind: time
            subject: dead-calls c1 stops changing
            simulator: 4.02s
            real: [4.03s, 4.1s, 7.28s, 4.09s, 7.21s]
            verdict: agrees
      - line: expect not listed c1 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect dead-calls c1 <= 3
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "3", "2", "3"]
            verdict: agrees
