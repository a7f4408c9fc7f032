program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 135ms
branches:
  - name: main
    cluster: cluster consul server=3 instance=3 caller=2 seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: crash i1 silent=true
      - line: load c1 call every=1s
      - line: run 4s
      - line: expect listed c1 i1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: run 6s
        compared:
          - kind: time
            subject: listed c1 i1 becomes no
            simulator: 2.79s
            real: [5.36s, 3.18s, 3.73s, 2.26s, 1.49s]
            verdict: agrees
          - kind: time
            subject: health i1 critical becomes yes
            simulator: 2.76s
            real: [4.77s, 2.72s, 3.45s, 1.97s, 1.22s]
            verdict: agrees
      - line: expect not listed c1 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect health i1 critical
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: run 50s
        shortened: 30s
