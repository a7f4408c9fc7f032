scenario: |
  # Title: Keys hash to the same shards as in Redis
  # Three shards divide 16,384 slots. Only the first hash tag in a key counts, and an empty one is ignored.
  cluster sharding by=slots via=client latency=1ms seed=1
  load c1 put key=user:% value=a think=1ms count=100
  run 25s
  expect share n1 = 28
  expect share n2 = 37
  expect share n3 = 35
  expect owner foo n3
  expect owner bar n1
  expect owner {bar}:foo n1
  expect owner x{bar}{foo} n1
  expect not owner {}{bar} n1
  expect owner {{bar}} n1
  expect hops = 1
program: Redis 8.8.0
client: go-redis 9.24.0
runs: 5
scale: 1
lag: 134ms
branches:
  - name: main
    cluster: cluster sharding by=slots via=client latency=1ms seed=1
    lines:
      - line: load c1 put key=user:% value=a think=1ms count=100
      - line: run 25s
      - line: expect share n1 = 28
        compared:
          - kind: expectation
            simulator: "28"
            real: ["28", "28", "28", "28", "28"]
            verdict: agrees
      - line: expect share n2 = 37
        compared:
          - kind: expectation
            simulator: "37"
            real: ["37", "37", "37", "37", "37"]
            verdict: agrees
      - line: expect share n3 = 35
        compared:
          - kind: expectation
            simulator: "35"
            real: ["35", "35", "35", "35", "35"]
            verdict: agrees
      - line: expect owner foo n3
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect owner bar n1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect owner {bar}:foo n1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect owner x{bar}{foo} n1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect not owner {}{bar} n1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect owner {{bar}} n1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect hops = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
