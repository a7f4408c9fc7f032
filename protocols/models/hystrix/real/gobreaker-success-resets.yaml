scenario: |
  # Title: One success resets gobreaker's count
  # Ten of eleven calls fail, but never six in a row, so the circuit stays closed. The next failure is the sixth in a row.
  cluster hystrix rules=gobreaker takes=10ms latency=1ms seed=1
  command s1 fail
  load c1 get every=100ms count=5
  run 900ms
  command s1 recover
  run 100ms
  command c1 get
  run 300ms
  command s1 fail
  load c1 get every=100ms count=5
  run 900ms
  expect not tripped
  command c1 get
  run 300ms
  expect tripped
  expect short-circuited = 0
program: gobreaker 2.4.0
runs: 5
scale: 1
lag: 30ms
branches:
  - name: main
    cluster: cluster hystrix rules=gobreaker takes=10ms latency=1ms seed=1
    lines:
      - line: command s1 fail share=100%
        compared:
          - kind: result
            simulator: told
            real: [told, told, told, told, told]
            verdict: agrees
      - line: load c1 get every=100ms count=5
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
      - line: run 100ms
      - line: command c1 get
        compared:
          - kind: result
            simulator: answered
            real: [answered, answered, answered, answered, answered]
            verdict: agrees
          - kind: latency
            simulator: 14ms
            real: [40ms, 35ms, 71ms, 31ms, 31ms]
            verdict: agrees
      - line: run 300ms
      - line: command s1 fail share=100%
        compared:
          - kind: result
            simulator: told
            real: [told, told, told, told, told]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [0s, 0s, 4ms, 1ms, 0s]
            verdict: agrees
      - line: load c1 get every=100ms count=5
      - line: run 900ms
      - line: expect not tripped
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: command c1 get
        compared:
          - kind: result
            simulator: fell-back
            real: [fell-back, fell-back, fell-back, fell-back, fell-back]
            verdict: agrees
          - kind: latency
            simulator: 4ms
            real: [19ms, 21ms, 15ms, 20ms, 28ms]
            verdict: agrees
      - line: run 300ms
      - line: expect tripped
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect short-circuited = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
