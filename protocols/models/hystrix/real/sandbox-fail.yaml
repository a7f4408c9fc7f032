scenario: |
  # Title: Each failed probe reopens gobreaker's circuit
  # Every call fails, and six failures open the circuit. Of a 4 s traffic spike only the probes, one every 1.6 s, reach the shard.
  cluster hystrix rules=gobreaker sleep-window=1600ms takes=20ms latency=1ms seed=1
  chapter "Fail every call"
  command s1 fail
  load c1 get every=50ms count=6
  run until=tripped limit=1s
  chapter "Spike the traffic"
  load c1 get every=exp(8ms) count=500
  run 5s
  expect tripped
  expect probes = 2
  expect short-circuited = 498
program: gobreaker 2.4.0
runs: 5
scale: 5
lag: 244ms
branches:
  - name: main
    cluster: cluster hystrix rules=gobreaker sleep-window=1600ms takes=20ms latency=1ms seed=1
    lines:
      - line: chapter "Fail every call"
      - line: command s1 fail share=100%
        compared:
          - kind: result
            simulator: told
            real: [told, told, told, told, told]
            verdict: agrees
      - line: load c1 get every=50ms count=6
      - line: run until=tripped limit=1s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: chapter "Spike the traffic"
      - line: load c1 get every=exp(8ms) count=500
      - line: run 5s
        compared:
          - kind: time
            subject: probes stops changing
            simulator: 3.23s
            real: [3.23s, 3.23s, 3.21s, 3.23s, 3.33s]
            verdict: agrees
          - kind: time
            subject: short-circuited stops changing
            simulator: 3.95s
            real: [4.24s, 4.19s, 4.06s, 3.94s, 4.22s]
            verdict: agrees
      - line: expect tripped
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect probes = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
      - line: expect short-circuited = 498
        compared:
          - kind: expectation
            simulator: "498"
            real: ["498", "498", "498", "498", "498"]
            verdict: agrees
