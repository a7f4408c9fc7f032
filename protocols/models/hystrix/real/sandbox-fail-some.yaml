scenario: |
  # Title: gobreaker tolerates scattered failures
  # 30% of 20 calls fail. Six failures in a row are unlikely at that rate, so the circuit stays closed.
  cluster hystrix rules=gobreaker takes=20ms latency=1ms seed=1
  run 500ms
  chapter "Fail 30% of calls"
  command s1 fail share=30%
  load c1 get every=100ms count=20
  run 3s
  expect not tripped
  expect short-circuited = 0
  expect acknowledged c1 <= 19
program: gobreaker 2.4.0
runs: 5
scale: 1
lag: 55ms
branches:
  - name: main
    cluster: cluster hystrix rules=gobreaker takes=20ms latency=1ms seed=1
    lines:
      - line: run 500ms
      - line: chapter "Fail 30% of calls"
      - line: command s1 fail share=30%
        compared:
          - kind: result
            simulator: told
            real: [told, told, told, told, told]
            verdict: agrees
          - kind: latency
            simulator: 0s
            real: [0s, 0s, 0s, 4ms, 0s]
            verdict: agrees
      - line: load c1 get every=100ms count=20
      - line: run 3s
      - line: expect not tripped
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect short-circuited = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: expect acknowledged c1 <= 19
        compared:
          - kind: expectation
            simulator: "14"
            real: ["11", "19", "18", "11", "17"]
            verdict: agrees
