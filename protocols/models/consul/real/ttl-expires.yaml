scenario: |
  # Title: A TTL check turns critical when the instance stops reporting
  # The instance renews its 10 s TTL every 5 s, so the check expires 5 to 10 s after it hangs.
  cluster consul server=1 instance=1 caller=1 check=ttl ttl=10s raft-multiplier=1 seed=1
  run 2m
  command i1 health hangs
  run until=health i1 critical limit=11s
  run 900ms
  expect not listed c1 i1
program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 91ms
branches:
  - name: main
    cluster: cluster consul server=1 instance=1 caller=1 check=ttl ttl=10s raft-multiplier=1 seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: command i1 health hangs
        compared:
          - kind: result
            simulator: told
            real: [told, told, told, told, told]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [3ms, 0s, 2ms, 3ms, 0s]
            verdict: agrees
      - line: run until=health i1 critical limit=11s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 7.96s
            real: [7.94s, 7.66s, 8.18s, 7.57s, 7.55s]
            verdict: agrees
      - line: run 900ms
      - line: expect not listed c1 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
