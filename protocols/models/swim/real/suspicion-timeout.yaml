scenario: |
  # Title: The suspicion timeout in a group of two
  # No third member can confirm the suspicion, so the timeout starts at its minimum: 4 protocol periods.
  cluster swim nodes=2 seed=1
  run 2s
  crash n2
  run until=suspected n2
  run until=dead n2
  expect dead n2 = 1
program: memberlist 0.5.4
runs: 5
scale: 1
lag: 76ms
branches:
  - name: main
    cluster: cluster swim nodes=2 seed=1
    lines:
      - line: run 2s
      - line: crash n2
      - line: run until=suspected n2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 1.72s
            real: [1.79s, 1.65s, 1.65s, 1.09s, 1.91s]
            verdict: agrees
      - line: run until=dead n2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 4s
            real: [3.96s, 4.09s, 4.01s, 4.04s, 4.05s]
            verdict: agrees
      - line: expect dead n2 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
