scenario: |
  # Title: The suspicion timeout follows the settings
  # With a protocol period of 2 s and a SuspicionMult of 3, a confirmed suspicion times out after 6 s.
  cluster swim nodes=5 probe-interval=2s suspicion-mult=3 seed=1
  run 2s
  crash n3
  run until=suspected n3
  run until=dead n3
  run 2s
  expect dead n3 = 4
program: memberlist 0.5.4
runs: 5
scale: 1
lag: 137ms
branches:
  - name: main
    cluster: cluster swim nodes=5 probe-interval=2s suspicion-mult=3 seed=1
    lines:
      - line: run 2s
      - line: crash n3
      - line: run until=suspected n3
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 2.11s
            real: [3.39s, 1.92s, 3.22s, 3.12s, 3.88s]
            verdict: agrees
      - line: run until=dead n3
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 6s
            real: [5.53s, 6.03s, 8.41s, 6.18s, 6.13s]
            verdict: agrees
      - line: run 2s
        compared:
          - kind: time
            subject: dead n3 stops changing
            simulator: 78ms
            real: [154ms, 361ms, 0s, 0s, 0s]
            verdict: agrees
      - line: expect dead n3 = 4
        compared:
          - kind: expectation
            simulator: "4"
            real: ["4", "4", "4", "4", "4"]
            verdict: agrees
