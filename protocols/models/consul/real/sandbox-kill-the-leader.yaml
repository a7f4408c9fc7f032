scenario: |
  # Title: With raft_multiplier=1, a new leader takes over within seconds
  # The caller keeps its cached list during the election, so no call fails.
  cluster consul server=3 instance=5 caller=1 status=passing interval=5s timeout=2s raft-multiplier=1 latency=10ms seed=1
  load c1 call every=2s
  run 11s
  chapter "Kill the leader"
  crash n2
  run until=leader limit=10s
  run 900ms
  command c1 lookup /service-b/instances
  run 900ms
  expect saw c1 /service-b/instances 10.0.0.5:8080
  expect dead-calls = 0
program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 64ms
branches:
  - name: main
    cluster: cluster consul server=3 instance=5 caller=1 status=passing interval=5s timeout=2s raft-multiplier=1 latency=10ms seed=1
    lines:
      - line: load c1 call every=2s
      - line: run 11s
      - line: chapter "Kill the leader"
      - line: crash n2
      - line: run until=leader limit=10s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 1.83s
            real: [3.81s, 3.54s, 3.82s, 2.72s, 3.86s]
            verdict: differs
            reason: "Consul 1.7.3 has no pre-vote, so both followers can vote for themselves in the same term and need a second election. The engine follows current Consul, which has pre-vote."
      - line: run 900ms
      - line: command c1 lookup /service-b/instances
        compared:
          - kind: result
            simulator: found at=10.0.0.1:8080,10.0.0.2:8080,10.0.0.3:8080,10.0.0.4:8080,10.0.0.5:8080
            real: [refused, 'found at=10.0.0.1:8080,10.0.0.2:8080,10.0.0.3:8080,10.0.0.4:8080,10.0.0.5:8080', 'found at=10.0.0.1:8080,10.0.0.2:8080,10.0.0.3:8080,10.0.0.4:8080,10.0.0.5:8080', 'found at=10.0.0.1:8080,10.0.0.2:8080,10.0.0.3:8080,10.0.0.4:8080,10.0.0.5:8080', refused]
            verdict: differs
            reason: "After any failed request, a real agent moves to its next server, which can be the dead one until gossip removes it. In two runs that refused the connection; the engine's caller stays with a live server."
          - kind: latency
            simulator: 20ms
            real: [25ms, 162ms, 291ms, 124ms, 155ms]
            verdict: agrees
      - line: run 900ms
      - line: expect saw c1 /service-b/instances 10.0.0.5:8080
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["no", "yes", "yes", "yes", "no"]
            verdict: differs
            reason: "After any failed request, a real agent moves to its next server, which can be the dead one until gossip removes it. In two runs that refused the connection; the engine's caller stays with a live server."
      - line: expect dead-calls = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
