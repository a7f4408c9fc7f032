scenario: |
  # Title: An agent that cannot reach any server stays listed
  # Other agents relay the servers' probes, so gossip keeps i1 alive. Its failed check cannot reach the catalog either.
  cluster consul server=3 instance=5 caller=1 status=passing interval=5s timeout=2s raft-multiplier=1 latency=10ms seed=1
  load c1 call every=2s
  run 11s
  chapter "Cut off an agent"
  cut i1 n1 both=true
  cut i1 n2 both=true
  cut i1 n3 both=true
  run 15s
  expect listed c1 i1
  command i1 health 503
  run 10s
  expect health i1 passing
  expect listed c1 i1
program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 123ms
branches:
  - name: main
    cluster: cluster consul server=3 instance=5 caller=1 status=passing interval=5s timeout=2s raft-multiplier=1 latency=10ms seed=1
    lines:
      - line: load c1 call every=2s
      - line: run 11s
      - line: chapter "Cut off an agent"
      - line: cut i1 n1 both=true
      - line: cut i1 n2 both=true
      - line: cut i1 n3 both=true
      - line: run 15s
      - line: expect listed c1 i1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: command i1 health 503
        compared:
          - kind: result
            simulator: told
            real: [told, told, told, told, told]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [0s, 7ms, 0s, 0s, 0s]
            verdict: agrees
      - line: run 10s
      - line: expect health i1 passing
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect listed c1 i1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
