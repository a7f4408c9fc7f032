scenario: |
  # Title: A shard stays down for half a minute
  # n1 crashes and has no replica. A client reads a key of the healthy n3 after 5 s, and again after 30 s.
  cluster sharding by=slots via=client latency=100ms seed=1
  command c1 put key=foo value=1
  run 900ms
  crash n1
  run 5s
  command c1 get key=foo
  run 25s
  expect open = 0
  command c1 get key=foo
  run 3s
  expect open = 0
program: Redis 8.8.0
client: go-redis 9.24.0
runs: 5
scale: 1
lag: 125ms
branches:
  - name: main
    cluster: cluster sharding by=slots via=client latency=100ms seed=1
    lines:
      - line: command c1 put key=foo value=1
        compared:
          - kind: result
            simulator: stored
            real: [stored, stored, stored, stored, stored]
            verdict: agrees
      - line: run 900ms
      - line: crash n1
      - line: run 5s
      - line: command c1 get key=foo
        compared:
          - kind: result
            simulator: value value=1
            real: [value value=1, value value=1, value value=1, value value=1, value value=1]
            verdict: agrees
          - kind: latency
            simulator: 202ms
            real: [206ms, 212ms, 223ms, 218ms, 286ms]
            verdict: agrees
      - line: run 25s
      - line: expect open = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: command c1 get key=foo
        compared:
          - kind: result
            simulator: value value=1
            real: [no response, no response, no response, no response, no response]
            verdict: differs
            reason: "By default, once a master without a replica has failed for 15 s, all shards reject requests with CLUSTERDOWN (cluster-require-full-coverage). The model has no failure detection, so its healthy shards keep serving."
          - kind: latency
            simulator: 202ms
            real: [never, never, never, never, never]
            verdict: differs
            reason: "By default, once a master without a replica has failed for 15 s, all shards reject requests with CLUSTERDOWN (cluster-require-full-coverage). The model has no failure detection, so its healthy shards keep serving."
      - line: run 3s
      - line: expect open = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["1", "1", "1", "1", "1"]
            verdict: differs
            reason: "By default, once a master without a replica has failed for 15 s, all shards reject requests with CLUSTERDOWN (cluster-require-full-coverage). The model has no failure detection, so its healthy shards keep serving."
