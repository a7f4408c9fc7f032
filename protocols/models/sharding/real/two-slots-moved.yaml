scenario: |
  # Title: A client learns about two migrated slots
  # Two slots migrate while the client is idle. It then reads a key in each.
  cluster sharding by=slots via=client latency=50ms seed=1
  command c1 put key=foo value=1
  command c1 put key=bar value=2
  run 900ms
  command r1 move 12182 to=n2
  run 2s
  command r1 move 5061 to=n2
  run 2s
  command c1 get key=foo
  run 900ms
  command c1 get key=bar
  run 900ms
  expect hops = 2
  expect linearizable
program: Redis 8.8.0
client: go-redis 9.24.0
runs: 5
scale: 3
lag: 247ms
branches:
  - name: main
    cluster: cluster sharding by=slots via=client latency=50ms seed=1
    lines:
      - line: command c1 put key=foo value=1
        compared:
          - kind: result
            simulator: stored
            real: [stored, stored, stored, stored, stored]
            verdict: agrees
      - line: command c1 put key=bar value=2
        compared:
          - kind: result
            simulator: stored
            real: [stored, stored, stored, stored, stored]
            verdict: agrees
      - line: run 900ms
      - line: command r1 move 12182 to=n2
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
          - kind: latency
            simulator: 600ms
            real: [1.17s, 1.52s, 1.12s, 1.3s, 1.38s]
            verdict: differs
            reason: "Redis takes more round trips to move a slot: the operator asks the source for the slot's keys before and after MIGRATE, and the source first connects to the destination. In the model, the source sends its keys by itself."
      - line: run 2s
      - line: command r1 move 5061 to=n2
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
          - kind: latency
            simulator: 600ms
            real: [1.14s, 1.32s, 1.07s, 1.34s, 1.35s]
            verdict: differs
            reason: "Redis takes more round trips to move a slot: the operator asks the source for the slot's keys before and after MIGRATE, and the source first connects to the destination. In the model, the source sends its keys by itself."
      - line: run 2s
      - line: command c1 get key=foo
        compared:
          - kind: result
            simulator: value value=1
            real: [value value=1, value value=1, value value=1, value value=1, value value=1]
            verdict: agrees
          - kind: latency
            simulator: 204ms
            real: [232ms, 278ms, 244ms, 237ms, 234ms]
            verdict: agrees
      - line: run 900ms
      - line: command c1 get key=bar
        compared:
          - kind: result
            simulator: value value=2
            real: [value value=2, value value=2, value value=2, value value=2, value value=2]
            verdict: agrees
          - kind: latency
            simulator: 204ms
            real: [127ms, 134ms, 110ms, 109ms, 126ms]
            verdict: differs
            reason: "After the first MOVED, go-redis reloads the whole slot map, so its second read is not redirected. The model's client updates only the slot that the redirect names."
      - line: run 900ms
      - line: expect hops = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
      - line: expect linearizable
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
