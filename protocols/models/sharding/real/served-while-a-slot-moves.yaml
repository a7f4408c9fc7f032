scenario: |
  # Title: Keys stay linearizable while their slot migrates
  # Four clients write and read two keys while their slot migrates from n3 to n1. No request fails, and no read is stale.
  cluster sharding by=slots via=client client=4 latency=50ms seed=1
  load c1 put key={foo}a value=% think=1ms count=20
  load c2 put key={foo}b value=% think=1ms count=20
  load c3 get key={foo}a think=1ms count=20
  load c4 get key={foo}b think=1ms count=20
  run 300ms
  command r1 move 12182 to=n1
  run until=owner foo n1 limit=5s
  run 3s
  expect acknowledged op=put = 40
  expect acknowledged op=get = 40
  expect linearizable
  expect hops >= 2
program: Redis 8.8.0
client: go-redis 9.24.0
runs: 5
scale: 3
lag: 124ms
branches:
  - name: main
    cluster: cluster sharding by=slots via=client client=4 latency=50ms seed=1
    lines:
      - line: load c1 put key={foo}a value=% think=1ms count=20
      - line: load c2 put key={foo}b value=% think=1ms count=20
      - line: load c3 get key={foo}a think=1ms count=20
      - line: load c4 get key={foo}b think=1ms count=20
      - line: run 300ms
      - line: command r1 move 12182 to=n1
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
          - kind: latency
            simulator: 700ms
            real: [1.29s, 1.29s, 1.04s, 996ms, 1.25s]
            verdict: differs
            reason: "Redis takes more round trips to move a slot: the operator asks the source for the slot's keys before and after MIGRATE, and the source first connects to the destination. In the model, the source sends its keys by itself."
      - line: run until=owner foo n1 limit=5s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 600ms
            real: [1.11s, 1.2s, 914ms, 847ms, 1.08s]
            verdict: agrees
      - line: run 3s
      - line: expect acknowledged op=put = 40
        compared:
          - kind: expectation
            simulator: "40"
            real: ["40", "40", "40", "40", "40"]
            verdict: agrees
      - line: expect acknowledged op=get = 40
        compared:
          - kind: expectation
            simulator: "40"
            real: ["40", "40", "40", "40", "40"]
            verdict: agrees
      - line: expect linearizable
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect hops >= 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
