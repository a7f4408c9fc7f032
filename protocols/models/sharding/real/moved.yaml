scenario: |
  # Title: A MOVED redirect costs one extra round trip, once
  # A slot with two keys migrates to n1. The client's first read is redirected, and its second goes straight to the new owner.
  cluster sharding by=slots via=client latency=50ms seed=1
  command c1 put key={foo}:cart value=tea
  command c1 put key={foo}:name value=Ann
  command c1 put key=bar value=1
  run 900ms
  command r1 move 12182 to=n1
  run 2s
  expect owner foo n1
  expect moved = 67
  expect hops = 1
  command c1 get key={foo}:cart
  run 900ms
  command c1 get key={foo}:name
  run 900ms
  expect hops = 2
program: Redis 8.8.0
client: go-redis 9.24.0
runs: 5
scale: 3
lag: 240ms
branches:
  - name: main
    cluster: cluster sharding by=slots via=client latency=50ms seed=1
    lines:
      - line: command c1 put key={foo}:cart value=tea
        compared:
          - kind: result
            simulator: stored
            real: [stored, stored, stored, stored, stored]
            verdict: agrees
      - line: command c1 put key={foo}:name value=Ann
        compared:
          - kind: result
            simulator: stored
            real: [stored, stored, stored, stored, stored]
            verdict: agrees
      - line: command c1 put key=bar value=1
        compared:
          - kind: result
            simulator: stored
            real: [stored, stored, stored, stored, stored]
            verdict: agrees
      - line: run 900ms
      - line: command r1 move 12182 to=n1
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
          - kind: latency
            simulator: 700ms
            real: [1.06s, 1.06s, 1.09s, 1.06s, 1.34s]
            verdict: differs
            reason: "Redis takes more round trips to move a slot: the operator asks the source for the slot's keys before and after MIGRATE, and the source first connects to the destination. In the model, the source sends its keys by itself."
      - line: run 2s
        compared:
          - kind: time
            subject: owner foo n1 becomes yes
            simulator: 600ms
            real: [948ms, 911ms, 984ms, 890ms, 1.31s]
            verdict: differs
            reason: "Redis takes more round trips to move a slot: the operator asks the source for the slot's keys before and after MIGRATE, and the source first connects to the destination. In the model, the source sends its keys by itself."
          - kind: time
            subject: moved stops changing
            simulator: 450ms
            real: [733ms, 734ms, 755ms, 738ms, 1.02s]
            verdict: differs
            reason: "Redis takes more round trips to move a slot: the operator asks the source for the slot's keys before and after MIGRATE, and the source first connects to the destination. In the model, the source sends its keys by itself."
      - line: expect owner foo n1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect moved = 67
        compared:
          - kind: expectation
            simulator: "67"
            real: ["67", "67", "67", "67", "67"]
            verdict: agrees
      - line: expect hops = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: command c1 get key={foo}:cart
        compared:
          - kind: result
            simulator: value value=tea
            real: [value value=tea, value value=tea, value value=tea, value value=tea, value value=tea]
            verdict: agrees
          - kind: latency
            simulator: 204ms
            real: [212ms, 248ms, 205ms, 210ms, 266ms]
            verdict: agrees
      - line: run 900ms
      - line: command c1 get key={foo}:name
        compared:
          - kind: result
            simulator: value value=Ann
            real: [value value=Ann, value value=Ann, value value=Ann, value value=Ann, value value=Ann]
            verdict: agrees
          - kind: latency
            simulator: 102ms
            real: [122ms, 107ms, 103ms, 105ms, 114ms]
            verdict: agrees
      - line: run 900ms
      - line: expect hops = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
