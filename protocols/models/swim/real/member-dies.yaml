program: memberlist 0.5.4
runs: 5
scale: 1
lag: 178ms
branches:
  - name: main
    cluster: cluster swim nodes=10 seed=1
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
            simulator: 1.71s
            real: [1.55s, 1.43s, 2.16s, 1.04s, 3.85s]
            verdict: agrees
      - line: run until=dead n3
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 4s
            real: [3.85s, 4.57s, 4.47s, 4.41s, 3.95s]
            verdict: agrees
      - line: run 1s
        compared:
          - kind: time
            subject: dead n3 stops changing
            simulator: 188ms
            real: [0s, 0s, 0s, 0s, 334ms]
            verdict: agrees
      - line: expect dead n3 = 9
        compared:
          - kind: expectation
            simulator: "9"
            real: ["9", "9", "9", "9", "9"]
            verdict: agrees
