scenario: |
  # Title: A crashed shard blocks only its own keys
  # n1 is down for 4.5 s. Other shards keep serving, and a read of one of n1's keys completes at its first retry after the restart.
  cluster sharding by=slots via=client latency=100ms seed=1
  command c1 put key=bar value=1
  command c2 put key=foo value=2
  run 900ms
  chapter "Kill a shard"
  crash n1
  run 100ms
  command c1 get key=bar
  command c2 get key=foo
  run 4400ms
  expect open c1 = 1
  expect open c2 = 0
  chapter "Restart nodes"
  restart n1
  run 3s
  expect open = 0
  expect linearizable
program: Redis 8.8.0
client: go-redis 9.24.0
runs: 5
scale: 1
lag: 228ms
branches:
  - name: main
    cluster: cluster sharding by=slots via=client latency=100ms seed=1
    lines:
      - line: command c1 put key=bar value=1
        compared:
          - kind: result
            simulator: stored
            real: [stored, stored, stored, stored, stored]
            verdict: agrees
      - line: command c2 put key=foo value=2
        compared:
          - kind: result
            simulator: stored
            real: [stored, stored, stored, stored, stored]
            verdict: agrees
      - line: run 900ms
      - line: chapter "Kill a shard"
      - line: crash n1
      - line: run 100ms
      - line: command c1 get key=bar
        compared:
          - kind: result
            simulator: value value=1
            real: [value value=1, value value=1, value value=1, value value=1, value value=1]
            verdict: agrees
          - kind: latency
            simulator: 5.2s
            real: [4.37s, 4.42s, 4.92s, 5.18s, 4.82s]
            verdict: agrees
      - line: command c2 get key=foo
        compared:
          - kind: result
            simulator: value value=2
            real: [value value=2, value value=2, value value=2, value value=2, value value=2]
            verdict: agrees
          - kind: latency
            simulator: 202ms
            real: [399ms, 300ms, 219ms, 253ms, 249ms]
            verdict: agrees
      - line: run 4400ms
      - line: expect open c1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect open c2 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: chapter "Restart nodes"
      - line: restart n1
      - line: run 3s
      - line: expect open = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: expect linearizable
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
