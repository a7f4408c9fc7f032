scenario: |
  # Title: Hashing does not spread a hot key
  # Sixty keys load three shards evenly. Then one key is read 120 times, and its shard serves most of all requests.
  cluster sharding by=slots via=client latency=10ms seed=1
  load c2 put key=% value=a think=1ms count=60
  run 2500ms
  expect skew = 105
  chapter "Read a hot key"
  load c2 get key=7 think=1ms count=120
  run 6s
  expect skew = 233
  expect acknowledged c2 = 180
program: Redis 8.8.0
client: go-redis 9.24.0
runs: 5
scale: 8
lag: 192ms
branches:
  - name: main
    cluster: cluster sharding by=slots via=client latency=10ms seed=1
    lines:
      - line: load c2 put key=% value=a think=1ms count=60
      - line: run 2500ms
      - line: expect skew = 105
        compared:
          - kind: expectation
            simulator: "105"
            real: ["105", "105", "105", "105", "105"]
            verdict: agrees
      - line: chapter "Read a hot key"
      - line: load c2 get key=7 think=1ms count=120
      - line: run 6s
        compared:
          - kind: time
            subject: skew stops changing
            simulator: 2.7s
            real: [3.23s, 3.35s, 3.43s, 3.37s, 3.14s]
            verdict: agrees
      - line: expect skew = 233
        compared:
          - kind: expectation
            simulator: "233"
            real: ["233", "233", "233", "233", "233"]
            verdict: agrees
      - line: expect acknowledged c2 = 180
        compared:
          - kind: expectation
            simulator: "180"
            real: ["180", "180", "180", "180", "180"]
            verdict: agrees
