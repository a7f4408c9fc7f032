program: memberlist 0.5.4
runs: 5
scale: 1
lag: 39ms
branches:
  - name: main
    cluster: cluster swim nodes=5 seed=1
    lines:
      - line: run 2s
      - line: crash n3
      - line: run until=dead n3
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 6.17s
            real: [6.95s, 5.94s, 5.91s, 5.99s, 5.64s]
            verdict: agrees
      - line: run 1s
        compared:
          - kind: time
            subject: dead n3 stops changing
            simulator: 36ms
            real: [0s, 131ms, 281ms, 0s, 0s]
            verdict: agrees
      - line: expect dead n3 = 4
        compared:
          - kind: expectation
            simulator: "4"
            real: ["4", "4", "4", "4", "4"]
            verdict: agrees
      - line: restart n3
      - line: run 1s
        compared:
          - kind: time
            subject: alive n3 stops changing
            simulator: 282ms
            real: [258ms, 127ms, 245ms, 219ms, 311ms]
            verdict: agrees
      - line: expect alive n3 = 4
        compared:
          - kind: expectation
            simulator: "4"
            real: ["4", "4", "4", "4", "4"]
            verdict: agrees
