scenario: |
  # Title: Gossip detects a dead node, and the node registers again after a restart
  # i1 loses power. A probe fails, the suspicion times out, and the leader marks the node critical.
  cluster consul server=3 instance=5 caller=1 status=passing interval=5s timeout=2s raft-multiplier=1 latency=10ms seed=1
  load c1 call every=2s
  run 11s
  chapter "Kill a node"
  crash i1 silent=true
  run until=health i1 critical limit=15s
  run 900ms
  expect not listed c1 i1
  chapter "Repair everything"
  restart i1
  run until=listed c1 i1 limit=15s
program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 143ms
branches:
  - name: main
    cluster: cluster consul server=3 instance=5 caller=1 status=passing interval=5s timeout=2s raft-multiplier=1 latency=10ms seed=1
    lines:
      - line: load c1 call every=2s
      - line: run 11s
      - line: chapter "Kill a node"
      - line: crash i1 silent=true
      - line: run until=health i1 critical limit=15s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 5.74s
            real: [5.19s, 7.87s, 6.83s, 5.51s, 7.92s]
            verdict: agrees
      - line: run 900ms
      - line: expect not listed c1 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: chapter "Repair everything"
      - line: restart i1
      - line: run until=listed c1 i1 limit=15s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 275ms
            real: [239ms, 730ms, 497ms, 776ms, 1.32s]
            verdict: agrees
