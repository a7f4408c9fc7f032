scenario: |
  # Title: An ASK redirect applies to one request only
  # A migration is interrupted before any key has moved. The source serves the key that it has, and redirects every request for a new key.
  cluster sharding by=slots via=client latency=100ms seed=1
  command c1 put key={foo}:old value=1
  run 900ms
  command r1 move 12182 to=n1
  run 360ms
  crash r1
  run 900ms
  command c1 get key={foo}:old
  run 900ms
  expect hops = 1
  command c1 put key={foo}:new value=2
  run 900ms
  command c1 get key={foo}:new
  run 900ms
  command c2 get key={foo}:new
  run 900ms
  expect hops = 2
  expect linearizable
program: Redis 8.8.0
client: go-redis 9.24.0
runs: 5
scale: 2
lag: 80ms
branches:
  - name: main
    cluster: cluster sharding by=slots via=client latency=100ms seed=1
    lines:
      - line: command c1 put key={foo}:old value=1
        compared:
          - kind: result
            simulator: stored
            real: [stored, stored, stored, stored, stored]
            verdict: agrees
      - line: run 900ms
      - line: command r1 move 12182 to=n1
        compared:
          - kind: result
            simulator: no response
            real: [no response, no response, no response, no response, no response]
            verdict: agrees
      - line: run 360ms
      - line: crash r1
      - line: run 900ms
      - line: command c1 get key={foo}:old
        compared:
          - kind: result
            simulator: value value=1
            real: [value value=1, value value=1, value value=1, value value=1, value value=1]
            verdict: agrees
          - kind: latency
            simulator: 202ms
            real: [211ms, 205ms, 202ms, 211ms, 212ms]
            verdict: agrees
      - line: run 900ms
      - line: expect hops = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: command c1 put key={foo}:new value=2
        compared:
          - kind: result
            simulator: stored
            real: [stored, stored, stored, stored, stored]
            verdict: agrees
          - kind: latency
            simulator: 404ms
            real: [837ms, 830ms, 834ms, 820ms, 828ms]
            verdict: differs
            reason: "go-redis sends ASKING over a separate pool of connections, so a client's first ASK redirect also waits for a new connection. The model has no connection setup."
      - line: run 900ms
      - line: command c1 get key={foo}:new
        compared:
          - kind: result
            simulator: value value=2
            real: [value value=2, value value=2, value value=2, value value=2, value value=2]
            verdict: agrees
          - kind: latency
            simulator: 404ms
            real: [417ms, 421ms, 415ms, 414ms, 443ms]
            verdict: agrees
      - line: run 900ms
      - line: command c2 get key={foo}:new
        compared:
          - kind: result
            simulator: value value=2
            real: [value value=2, value value=2, value value=2, value value=2, value value=2]
            verdict: agrees
          - kind: latency
            simulator: 404ms
            real: [815ms, 835ms, 830ms, 809ms, 847ms]
            verdict: differs
            reason: "go-redis sends ASKING over a separate pool of connections, so a client's first ASK redirect also waits for a new connection. The model has no connection setup."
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
