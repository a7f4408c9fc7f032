program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 179ms
branches:
  - name: main
    cluster: cluster consul server=3 instance=3 caller=2 seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: command i1 health 429
        compared:
          - kind: result
            simulator: told
            real: [told, told, told, told, told]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [5ms, 3ms, 13ms, 1ms, 4ms]
            verdict: agrees
      - line: run 10s
        compared:
          - kind: time
            subject: health i1 warning becomes yes
            simulator: 5.95s
            real: [4.91s, 6.57s, 10s, 2.07s, 5.18s]
            verdict: agrees
          - kind: time
            subject: listed c1 i1 becomes no
            simulator: 5.98s
            real: [4.91s, 6.57s, never, 2.07s, 5.18s]
            verdict: differs
            reason: "The check runs every 10 s at a random offset. In one real run it ran at the very end of this 10 s wait, and c1 was updated just after the last poll."
          - kind: time
            subject: listed c2 i1 becomes no
            simulator: 5.97s
            real: [4.91s, 6.57s, 10s, 2.07s, 5.18s]
            verdict: agrees
      - line: expect health i1 warning
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect not listed c1 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect not listed c2 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: run 6m
        shortened: 30s
      - line: expect messages kind=Health.ServiceNodes <= 25
        compared:
          - kind: expectation
            simulator: "21"
            verdict: unobserved
