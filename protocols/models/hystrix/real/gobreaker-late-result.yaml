scenario: |
  # Title: gobreaker ignores a call from before the circuit opened
  # A slow call succeeds while the circuit is half-open. It is not the probe, so the circuit closes only when the real probe returns.
  cluster hystrix rules=gobreaker sleep-window=1s timeout=10s takes=3s latency=1ms seed=1
  run 100ms
  command c1 get
  run 200ms
  command s1 fail
  load c1 get every=100ms count=6
  run 900ms
  command s1 recover
  run 1300ms
  command c1 get
  run 1500ms
  expect acknowledged c1 = 1
  expect tripped
  run 3s
  expect not tripped
  expect probes = 1
program: gobreaker 2.4.0
runs: 5
scale: 1
lag: 58ms
branches:
  - name: main
    cluster: cluster hystrix rules=gobreaker sleep-window=1s timeout=10s takes=3s latency=1ms seed=1
    lines:
      - line: run 100ms
      - line: command c1 get
        compared:
          - kind: result
            simulator: answered
            real: [answered, answered, answered, answered, answered]
            verdict: agrees
          - kind: latency
            simulator: 3s
            real: [3.1s, 3.09s, 3.14s, 3.05s, 3.15s]
            verdict: agrees
      - line: run 200ms
      - line: command s1 fail share=100%
        compared:
          - kind: result
            simulator: told
            real: [told, told, told, told, told]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [0s, 0s, 0s, 0s, 0s]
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
            real: [0s, 0s, 0s, 0s, 0s]
            verdict: agrees
      - line: run 1300ms
      - line: command c1 get
        compared:
          - kind: result
            simulator: answered
            real: [answered, answered, answered, answered, answered]
            verdict: agrees
          - kind: latency
            simulator: 3s
            real: [3.04s, 3.03s, 3.03s, 3.03s, 3.02s]
            verdict: agrees
      - line: run 1500ms
        compared:
          - kind: time
            subject: probes stops changing
            simulator: 1ms
            real: [102ms, 105ms, 101ms, 104ms, 108ms]
            verdict: agrees
      - line: expect acknowledged c1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect tripped
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: run 3s
        compared:
          - kind: time
            subject: tripped becomes no
            simulator: 1.5s
            real: [1.53s, 1.54s, 1.61s, 1.52s, 1.57s]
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
