scenario: |
  # Title: Keys stay available while a fourth shard joins
  # A shard joins three others that hold 30 keys, and the cluster is rebalanced. A client reads every key meanwhile.
  cluster sharding by=slots via=client latency=10ms seed=1
  load c2 put key=% value=a think=1ms count=30
  run 2s
  chapter "Add a shard"
  add shard
  load r1 rebalance every=300ms count=1
  run 1500ms
  load c2 get key=% think=1ms count=30
  run 3s
  expect acknowledged c2 = 60
  expect linearizable
  expect acknowledged r1 = 1
program: Redis 8.8.0
client: go-redis 9.24.0
runs: 5
scale: 4
lag: 218ms
branches:
  - name: main
    cluster: cluster sharding by=slots via=client latency=10ms seed=1
    lines:
      - line: load c2 put key=% value=a think=1ms count=30
      - line: run 2s
      - line: chapter "Add a shard"
      - line: add shard
      - line: load r1 rebalance every=300ms count=1
      - line: run 1500ms
      - line: load c2 get key=% think=1ms count=30
      - line: run 3s
      - line: expect acknowledged c2 = 60
        compared:
          - kind: expectation
            simulator: "60"
            real: ["60", "60", "60", "60", "60"]
            verdict: agrees
      - line: expect linearizable
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect acknowledged r1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["0", "0", "0", "0", "0"]
            verdict: differs
            reason: "redis-cli migrates 4,096 slots one at a time, with several round trips each, which takes minutes. The model migrates all slots between two shards together."
