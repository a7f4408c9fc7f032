program: memberlist 0.5.4
runs: 5
scale: 1
lag: 116ms
branches:
  - name: main
    cluster: cluster swim nodes=5 seed=1
    lines:
      - line: run 2s
      - line: pause n3
      - line: run until=dead n3
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 6.17s
            real: [6.14s, 6.15s, 5.99s, 5.44s, 8.92s]
            verdict: agrees
      - line: run 1s
        compared:
          - kind: time
            subject: dead n3 stops changing
            simulator: 36ms
            real: [0s, 0s, 0s, 0s, 0s]
            verdict: agrees
      - line: expect dead n3 = 4
        compared:
          - kind: expectation
            simulator: "4"
            real: ["4", "4", "4", "4", "4"]
            verdict: agrees
      - line: expect false-deaths = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: resume n3
      - line: run 1s
        compared:
          - kind: time
            subject: alive n3 stops changing
            simulator: 101ms
            real: [895ms, 1s, 984ms, 493ms, 149ms]
            verdict: agrees
          - kind: time
            subject: false-deaths stops changing
            simulator: 101ms
            real: [0s, 0s, 984ms, 0s, 149ms]
            verdict: agrees
      - line: expect alive n3 = 4
        compared:
          - kind: expectation
            simulator: "4"
            real: ["4", "4", "4", "4", "4"]
            verdict: agrees
      - line: expect false-deaths = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
