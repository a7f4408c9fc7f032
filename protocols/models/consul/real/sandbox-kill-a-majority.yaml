scenario: |
  # Title: Without a quorum, lookups fail but calls go on
  # The last server holds a lookup for 7 s and then reports that there is no leader. The caller keeps using its cached list.
  cluster consul server=3 instance=5 caller=1 status=passing interval=5s timeout=2s raft-multiplier=1 latency=10ms seed=1
  load c1 call every=2s
  run 11s
  chapter "Kill a majority"
  crash n2
  crash n3
  run 12s
  expect not leader
  command c1 lookup /service-b/instances
  run 10s
  expect acknowledged c1 op=lookup = 0
  expect dead-calls = 0
  chapter "Repair everything"
  restart n2
  restart n3
  run until=leader limit=15s
program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 190ms
branches:
  - name: main
    cluster: cluster consul server=3 instance=5 caller=1 status=passing interval=5s timeout=2s raft-multiplier=1 latency=10ms seed=1
    lines:
      - line: load c1 call every=2s
      - line: run 11s
      - line: chapter "Kill a majority"
      - line: crash n2
      - line: crash n3
      - line: run 12s
      - line: expect not leader
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: command c1 lookup /service-b/instances
        compared:
          - kind: result
            simulator: refused
            real: [refused, refused, refused, refused, refused]
            verdict: agrees
          - kind: latency
            simulator: 7.02s
            real: [7.24s, 7.07s, 7.37s, 7.07s, 7.15s]
            verdict: agrees
      - line: run 10s
      - line: expect acknowledged c1 op=lookup = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: expect dead-calls = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: chapter "Repair everything"
      - line: restart n2
      - line: restart n3
      - line: run until=leader limit=15s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 810ms
            real: [23ms, 502ms, 223ms, 389ms, 504ms]
            verdict: differs
            reason: "The real clock stops while a server restarts, but election timers keep running, so part of the real election is not counted."
