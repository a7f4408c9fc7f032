scenario: |
  # Title: A half-open gobreaker lets one call through
  # After the 2 s sleep window, the first call is a slow probe. Calls that arrive meanwhile are short-circuited, and its success closes the circuit.
  cluster hystrix rules=gobreaker sleep-window=2s takes=700ms latency=1ms seed=1
  command s1 fail
  load c1 get every=100ms count=6
  run 900ms
  command s1 recover
  run 2s
  command c1 get
  load c1 get every=100ms count=4
  run 2s
  expect not tripped
  expect probes = 1
  expect short-circuited = 4
  expect acknowledged c1 = 1
program: gobreaker 2.4.0
runs: 5
scale: 1
lag: 63ms
branches:
  - name: main
    cluster: cluster hystrix rules=gobreaker sleep-window=2s takes=700ms latency=1ms seed=1
    lines:
      - line: command s1 fail share=100%
        compared:
          - kind: result
            simulator: told
            real: [told, told, told, told, told]
            verdict: agrees
      - line: load c1 get every=100ms count=6
      - line: run 900ms
      - line: command s1 recover
        compared:
          - kind: result
            simulator: told
            real: [told, told, told, told, told]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [0s, 2ms, 0s, 0s, 0s]
            verdict: agrees
      - line: run 2s
      - line: command c1 get
        compared:
          - kind: result
            simulator: answered
            real: [answered, answered, answered, answered, answered]
            verdict: agrees
          - kind: latency
            simulator: 704ms
            real: [725ms, 734ms, 718ms, 750ms, 746ms]
            verdict: agrees
      - line: load c1 get every=100ms count=4
      - line: run 2s
        compared:
          - kind: time
            subject: tripped becomes no
            simulator: 703ms
            real: [728ms, 821ms, 821ms, 759ms, 758ms]
            verdict: agrees
          - kind: time
            subject: probes stops changing
            simulator: 1ms
            real: [103ms, 106ms, 101ms, 112ms, 100ms]
            verdict: agrees
          - kind: time
            subject: short-circuited stops changing
            simulator: 401ms
            real: [517ms, 412ms, 408ms, 431ms, 427ms]
            verdict: agrees
      - line: expect not tripped
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect probes = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect short-circuited = 4
        compared:
          - kind: expectation
            simulator: "4"
            real: ["4", "4", "4", "4", "4"]
            verdict: agrees
      - line: expect acknowledged c1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
